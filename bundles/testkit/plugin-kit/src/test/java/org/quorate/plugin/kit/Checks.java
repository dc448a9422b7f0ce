package org.quorate.plugin.kit;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Lists and runs the tests of a contract by name. */
final class Checks {
    private Checks() {}

    static List<String> of(Class<?> contract) {
        return Arrays.stream(contract.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(Test.class))
                .map(Method::getName)
                .toList();
    }

    static void run(Object contract, String check) throws Throwable {
        try {
            contract.getClass().getMethod(check).invoke(contract);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
