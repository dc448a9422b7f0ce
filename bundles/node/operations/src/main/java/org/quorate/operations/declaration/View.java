package org.quorate.operations.declaration;

import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.spi.operation.OperationContext;

/** A method that converts the result of an operation for one binding. */
record View(Method method, List<String> operationParameters) {
    private static final String RESULT = "result";

    static View find(Class<?> provider, String name, Method operation) {
        var method = Stream.<Class<?>>iterate(provider, type -> type != Object.class, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(candidate -> candidate.getName().equals(name) && !candidate.equals(operation))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the view method " + name + " does not exist"));
        var names = Stream.of(operation.getParameters()).map(Parameter::getName).toList();
        for (var parameter : method.getParameters()) {
            int index = names.indexOf(parameter.getName());
            Class<?> supplied = parameter.getName().equals(RESULT)
                    ? operation.getReturnType()
                    : index < 0 ? OperationContext.class : operation.getParameterTypes()[index];
            if (!parameter.getType().isAssignableFrom(supplied)) {
                throw new IllegalArgumentException("parameter " + parameter.getName() + " of the view " + name
                        + " matches neither the result nor a parameter of the operation");
            }
        }
        method.setAccessible(true);
        return new View(method, names);
    }

    @Nullable
    Object apply(Object provider, OperationContext context, Object[] arguments, @Nullable Object result)
            throws ReflectiveOperationException {
        var values = new ArrayList<@Nullable Object>();
        for (var parameter : method.getParameters()) {
            int index = operationParameters.indexOf(parameter.getName());
            values.add(parameter.getName().equals(RESULT) ? result : index < 0 ? context : arguments[index]);
        }
        return method.invoke(provider, values.toArray());
    }
}
