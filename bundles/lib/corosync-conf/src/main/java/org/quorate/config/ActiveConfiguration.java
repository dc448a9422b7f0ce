package org.quorate.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;
import org.quorate.config.plan.Plan;

/**
 * The configuration this node runs with. A service, there only if the configuration is good; its property {@link
 * #RELOADS} changes whenever the file was read again, so that those who use it can look at it anew.
 */
@ProviderType
public interface ActiveConfiguration extends KnownNodes {
    /** Service property: how often the file was read again, as a {@code Long}. */
    String RELOADS = "config.reloads";

    /** What the file says. */
    ClusterConfig cluster();

    @Override
    default Optional<String> clusterName() {
        return Optional.of(cluster().clusterName());
    }

    /**
     * Reads the file again and uses it from now on. May block, as names are resolved.
     *
     * @throws ConfigurationException with all that is wrong with it; then the one before stays in use
     */
    void reload() throws ConfigurationException;

    /**
     * Reloads the file, and returns whether all of it is in effect. If not, it is valid but needs a restart of the node.
     *
     * @throws ConfigurationException if the file is invalid
     */
    default boolean reloadWithoutRestart() throws ConfigurationException {
        reload();
        return refused().isEmpty();
    }

    /**
     * Writes another text to the file and uses it from now on, if its {@code config_version} is higher than the one in use.
     * May block.
     *
     * @param name of the text, for messages
     * @return whether it is used; if not, its version is not higher
     * @throws ConfigurationException with all that is wrong with it; then the one before stays in use, and the file as it is
     */
    boolean replace(String text, String name) throws ConfigurationException;

    /**
     * Checks a text and writes it to the file as {@link #replace} does, but keeps the present configuration until {@link #reload} is
     * called. May block.
     *
     * @return whether it is written; if not, its version is not higher than that in use or than one that was staged before
     * @throws ConfigurationException with all problems; the file is unchanged then
     */
    default boolean stage(String text, String name) throws ConfigurationException {
        return replace(text, name);
    }

    /**
     * What would be done to use that file.
     *
     * @throws ConfigurationException with all that is wrong with it, or why it cannot be used while the cluster runs
     */
    Plan plan(Path file) throws ConfigurationException;

    /**
     * Checks that this node could {@linkplain #beginTrial try} a configuration and return from it at run time. May block.
     *
     * @throws ConfigurationException with the reasons why not
     */
    default void checkTrial(ClusterConfig next) throws ConfigurationException {
        throw new UnsupportedOperationException("checkTrial");
    }

    /**
     * Uses a text without writing it, until {@link #endTrial}, {@link #reload} or {@link #replace} ends the trial. The version in use stays
     * that of the file, so that any newer file replaces the text. May block.
     *
     * @throws ConfigurationException as {@link #checkTrial}; nothing is changed then
     */
    default void beginTrial(String text, String name) throws ConfigurationException {
        throw new UnsupportedOperationException("beginTrial");
    }

    /** Returns to the configuration that was in use before {@link #beginTrial}. Does nothing without a trial. */
    default void endTrial() {}

    /** Returns whether the configuration in use is an unconfirmed one, which is not in the file. */
    default boolean isOnTrial() {
        return false;
    }

    @Override
    default FormerNames formerNames() {
        return FormerNames.of(cluster().document());
    }

    /** Why the last file was not used, or what of it waits for the next start; a line for each, empty if it is in use. */
    List<String> refused();
}
