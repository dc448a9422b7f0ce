package org.quorate.operations.declaration;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import org.quorate.spi.operation.Placeholders;

/** Adapts an inherited declaration to the class of its provider. */
final class Inheritance {
    private Inheritance() {}

    /** Applies the {@link Placeholders} of the superclasses, and then those of the provider. */
    static String expand(Class<?> provider, String template) {
        var parent = provider.getSuperclass();
        var text = parent == null ? template : expand(parent, template);
        var placeholders = provider.getAnnotation(Placeholders.class);
        for (var entry : placeholders == null ? new String[0] : placeholders.value()) {
            var pair = entry.split("=", 2);
            text = text.replace("$" + pair[0], pair.length > 1 ? pair[1] : "");
        }
        return text;
    }

    /** Replaces a type variable of a superclass with its argument. */
    static Type resolve(Class<?> provider, Type declared) {
        var parent = provider.getSuperclass();
        if (parent == null) {
            return declared;
        }
        var type = resolve(parent, declared);
        int index = List.<Type>of(parent.getTypeParameters()).indexOf(type);
        return index >= 0 && provider.getGenericSuperclass() instanceof ParameterizedType generic
                ? generic.getActualTypeArguments()[index]
                : type;
    }
}
