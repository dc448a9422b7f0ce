package org.quorate.shell.result;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.felix.service.command.Converter;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.operations.reply.ReplyText;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.LinkMatrix;
import org.quorate.ring.LinkStatus;
import org.quorate.ring.RingStatus;
import org.quorate.shell.guard.PluginCode;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.ResultRenderer;
import org.quorate.status.NodeValues;

/** Renders the shell's own results, and passes others to the {@link ResultRenderer} services. Gogo calls it for everything it prints or pipes. */
@Component
public final class ResultConverter implements Converter {
    @Reference(policy = ReferencePolicy.DYNAMIC)
    volatile List<ResultRenderer> renderers = List.of();

    @Override
    public @Nullable Object convert(Class<?> desiredType, Object in) {
        return null; // Gogo's own conversions do
    }

    @Override
    public @Nullable CharSequence format(Object target, int level, Converter escape) {
        String text = text(target);
        if (text == null) {
            text = renderers.stream()
                    .flatMap(renderer -> render(renderer, target).stream())
                    .findFirst()
                    .orElseGet(() -> ReplyText.handles(target) ? ReplyText.of(target) : null);
        }
        return text == null ? null : text.stripTrailing().isEmpty() ? "" : withoutLastNewline(text);
    }

    /** A renderer that fails is skipped. */
    private static Optional<String> render(ResultRenderer renderer, Object target) {
        return PluginCode.isPlugin(renderer)
                ? PluginCode.attempt(renderer, "ResultRenderer.render", () -> renderer.render(target))
                        .flatMap(text -> text)
                : renderer.render(target);
    }

    /** The text of a result, with a newline at its end; null if it is not one of ours. */
    static @Nullable String text(Object target) {
        return switch (target) {
            case ClusterReport report -> QuorumText.status(report);
            case ProgramResult program -> program.errors() + program.output();
            case JsonText json -> json.text() + "\n";
            case QuorumStatus status -> QuorumText.votes(status, ZonedDateTime.now());
            case QuorumExplanation explanation -> ExplanationText.of(explanation);
            case MembershipReport report -> QuorumText.nodes(report);
            case NodeState state -> ResultText.node(state);
            case LinkMatrix matrix -> MatrixText.of(matrix);
            case RingStatus status -> ResultText.ring(status);
            case BundleState bundle -> ResultText.bundles(List.of(bundle));
            case TransportState transport -> ResultText.transports(List.of(transport));
            case LoggerLevel logger -> ResultText.loggers(List.of(logger));
            case List<?> list when !list.isEmpty() -> list(list);
            default -> null;
        };
    }

    private static @Nullable String list(List<?> list) {
        return switch (list.getFirst()) {
            case LinkRow _ -> ResultText.links(only(LinkRow.class, list));
            case LinkStatus _ ->
                ResultText.links(only(LinkStatus.class, list).stream()
                        .map(link -> LinkRow.of(link, Map.of()))
                        .toList());
            case BundleState _ -> ResultText.bundles(only(BundleState.class, list));
            case TransportState _ -> ResultText.transports(only(TransportState.class, list));
            case LoggerLevel _ -> ResultText.loggers(only(LoggerLevel.class, list));
            case NodeValues _ -> StatusText.nodes(only(NodeValues.class, list));
            default -> null;
        };
    }

    private static <T> List<T> only(Class<T> type, List<?> list) {
        return list.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private static String withoutLastNewline(String text) {
        return text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
    }
}
