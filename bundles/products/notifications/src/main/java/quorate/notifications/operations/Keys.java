package quorate.notifications.operations;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.rest.Field;
import quorate.notifications.config.Schema;

/** A record of optional parameters that become the keys of a section. The {@link Schema} validates their values. */
public interface Keys {
    /** The keys of every section. */
    record Common(
            @Field(value = "comment", longest = 1024) Optional<String> comment,
            @Field("send nothing") Optional<Boolean> disable)
            implements Keys {}

    /** The keys of a target that sends mail. */
    record Addresses(
            @Field(value = "address of a recipient; may be repeated", optional = true)
            List<String> mailto,

            @Name("mailto-user")
            @Field(value = "user whose address receives the mail; may be repeated", optional = true)
            List<String> mailtoUser,

            @Name("from-address") @Field("address of the sender; required for SMTP")
            Optional<String> fromAddress,

            @Field("name of the sender (default: Quorate)") Optional<String> author,
            Common common)
            implements Keys {}

    /** Returns the parameters that were given. An empty value becomes an empty list, which removes the key. */
    default Map<String, List<String>> given() {
        var given = new TreeMap<String, List<String>>();
        for (var component : getClass().getRecordComponents()) {
            var key = component.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
            try {
                switch (component.getAccessor().invoke(this)) {
                    case Keys group -> given.putAll(group.given());
                    case Optional<?> value when value.isPresent() -> given.put(key, texts(key, value.stream()));
                    case List<?> values when !values.isEmpty() -> given.put(key, texts(key, values.stream()));
                    case null, default -> {}
                }
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read " + component, e);
            }
        }
        return given;
    }

    private static List<String> texts(String key, Stream<?> values) {
        var texts = values.map(String::valueOf).toList();
        if (texts.size() > 100) {
            throw OperationException.invalid(key, "has more than 100 values");
        }
        return texts.stream().filter(text -> !text.isBlank()).toList();
    }
}
