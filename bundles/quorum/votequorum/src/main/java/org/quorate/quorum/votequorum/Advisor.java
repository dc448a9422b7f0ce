package org.quorate.quorum.votequorum;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.advice.DeviceState;
import org.quorate.quorum.advice.Impact;
import org.quorate.quorum.advice.QuorumAdvisor;
import org.quorate.quorum.votequorum.CountMemory.Known;
import org.quorate.quorum.votequorum.DeviceReports.Observed;
import org.quorate.quorum.votes.UnusableRulesException;

/** Supplies {@link Forecast} with the last vote tally. */
@Component
public final class Advisor implements QuorumAdvisor {
    private final ActiveConfiguration configuration;
    private final CountMemory memory;
    private final DeviceReports devices;

    /** Creates the service. */
    @Activate
    public Advisor(
            @Reference ActiveConfiguration configuration,
            @Reference CountMemory memory,
            @Reference DeviceReports devices) {
        this.configuration = configuration;
        this.memory = memory;
        this.devices = devices;
    }

    @Override
    public Optional<DeviceState> device() {
        return counted()
                .flatMap(status -> devices.observe(configuration, status))
                .map(Observed::state);
    }

    @Override
    public Impact ofExpecting(int votes) {
        return predict(forecast -> forecast.expecting(votes, observed(forecast)));
    }

    @Override
    public Impact ofSettingVotes() {
        return predict(forecast -> forecast.settingVotes(observed(forecast)));
    }

    @Override
    public Impact ofStopping() {
        return predict(Forecast::stopping);
    }

    @Override
    public Impact ofRemoving(String node) {
        return predict(forecast -> forecast.removing(node));
    }

    private Optional<Observed> observed(Forecast forecast) {
        return devices.observe(configuration, forecast.status());
    }

    private Optional<QuorumStatus> counted() {
        return memory.known()
                .map(Known::status)
                .filter(status -> status.provider().equals(CountedStatus.PROVIDER));
    }

    private Impact predict(Function<Forecast, Impact> action) {
        var status = counted().filter(tally -> !tally.nodes().isEmpty());
        try {
            return status.isEmpty()
                    ? Impact.NONE
                    : action.apply(new Forecast(status.get(), configuration, ConfiguredRules.of(configuration)));
        } catch (UnusableRulesException e) {
            return new Impact(false, List.of("The effect on the quorum is unknown: " + e.getMessage() + "."));
        }
    }
}
