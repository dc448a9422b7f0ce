package quorate.notifications.operations;

import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Placeholders;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import quorate.notifications.config.Schema;

/** Defines which messages go to which targets. */
@Component(service = OperationProvider.class)
@Placeholders({"TYPE=matcher", "PATH=matchers", "KIND=notification matcher", "SECRET="})
public final class MatcherOperations extends EntryOperations<MatcherOperations.Parameters> {
    /** The keys of the section. */
    public record Parameters(
            @Field(value = "target of the matching messages; may be repeated", optional = true)
            List<String> target,

            @Name("match-field")
            @Field(
                    value = "exact:FIELD=VALUE,... or regex:FIELD=PATTERN; may be repeated",
                    optional = true,
                    longest = 1024)
            List<String> matchField,

            @Name("match-severity")
            @Field(value = "severities, such as warning,error; may be repeated", optional = true)
            List<String> matchSeverity,

            @Name("match-calendar")
            @Field(value = "period, such as 'mon..fri 8:00-17:30'; may be repeated", optional = true)
            List<String> matchCalendar,

            @Field(value = "how many rules must match (default: all)", pattern = "all|any", rule = "all or any")
            Optional<String> mode,

            @Name("invert-match") @Field("invert the result")
            Optional<Boolean> invertMatch,

            Common common)
            implements Keys {}

    /** Creates the operations. */
    @Activate
    public MatcherOperations(@Reference ClusterTree tree) {
        super(tree, Schema.MATCHER);
    }
}
