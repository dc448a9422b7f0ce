package org.quorate.launcher;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.osgi.framework.AllServiceListener;
import org.osgi.framework.ServiceEvent;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.support.LocalFiles;

/** Applies the {@code logging} section at the start, and whenever the node uses a new {@code corosync.conf}. Thread safe. */
final class LogConfiguration implements AllServiceListener, AutoCloseable {
    /** Selects the service whose properties change with each configuration. */
    static final String FILTER = "(objectClass=org.quorate.config.ActiveConfiguration)";

    private static final Logger LOG = Logger.getLogger(LogConfiguration.class.getName());

    /** {@code debug} does not extend to libraries, whose output includes the content of requests. */
    private static final String OWN_LOGGERS = "org.quorate";

    private final NodeOptions options;
    private final LogDestinations destinations;

    /** The levels that the section has set. The keys also keep the loggers from being garbage collected. */
    private Map<Logger, Level> levels = Map.of();

    LogConfiguration(NodeOptions options, LogDestinations destinations) {
        this.options = options;
        this.destinations = destinations;
    }

    @Override
    public void serviceChanged(ServiceEvent event) {
        if (event.getType() == ServiceEvent.MODIFIED) {
            apply();
        }
    }

    synchronized void apply() {
        try {
            var rules = options.isInCluster()
                    ? withUsableFiles(LoggingSection.read(CorosyncConf.read(options.config())))
                    : destinations.standalone();
            destinations.use(rules);
            var next = new HashMap<Logger, Level>();
            if (!rules.general().level().equals(Level.INFO)) {
                next.put(Logger.getLogger(OWN_LOGGERS), rules.general().level());
            }
            if (rules.all()
                    .anyMatch(rule -> !rule.level().equals(rules.general().level()))) {
                rules.subsystems().forEach((name, rule) -> next.put(Logger.getLogger(name), rule.level()));
            }
            setLevels(next);
            rules.problems().forEach(LOG::warning);
        } catch (ConfigurationException e) {
            LOG.warning("the logging section is not applied: " + e.problems().getFirst());
        }
    }

    /** Changes only the levels that differ from the previous section, so that those of {@code log:level} survive other changes. */
    private void setLevels(Map<Logger, Level> next) {
        levels.keySet().stream().filter(logger -> !next.containsKey(logger)).forEach(logger -> logger.setLevel(null));
        next.forEach((logger, level) -> {
            if (!level.equals(levels.get(logger))) {
                logger.setLevel(level);
            }
        });
        levels = next;
    }

    private LogRules withUsableFiles(LogRules rules) {
        var problems = new ArrayList<>(rules.problems());
        rules.all()
                .flatMap(rule -> rule.file().stream())
                .distinct()
                .filter(this::isInMount)
                .forEach(file -> problems.add("logging.logfile: " + file
                        + " is in the cluster file system and is not written; name a local file"));
        var subsystems = new HashMap<>(rules.subsystems());
        subsystems.replaceAll((_, rule) -> withUsableFile(rule));
        return new LogRules(withUsableFile(rules.general()), subsystems, rules.style(), problems);
    }

    /** With the corosync engine, the file belongs to the daemon. */
    private LogRule withUsableFile(LogRule rule) {
        Optional<Path> file = rule.file().filter(path -> options.hasOwnRing() && !isInMount(path) && !isNodeLog(path));
        return new LogRule(
                rule.level(), rule.stderrPriority(), rule.syslogPriority(), rule.facility(), file, rule.filePriority());
    }

    private boolean isInMount(Path file) {
        return options.mount()
                .filter(mount -> file.startsWith(mount.toAbsolutePath().normalize()))
                .isPresent();
    }

    private boolean isNodeLog(Path file) {
        return LocalFiles.isSame(file, options.home().log().resolve(NodeLog.FILE));
    }

    /** Resets the levels, because the node may restart with another configuration. */
    @Override
    public synchronized void close() {
        setLevels(Map.of());
    }
}
