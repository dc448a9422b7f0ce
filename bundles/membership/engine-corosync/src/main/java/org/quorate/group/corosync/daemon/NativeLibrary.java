package org.quorate.group.corosync.daemon;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.quorate.support.Native;

/** One of corosync's libraries; it stays loaded. */
final class NativeLibrary {

    private final String file;
    private final String debianPackage;
    private final SymbolLookup symbols;

    private NativeLibrary(String file, String debianPackage, SymbolLookup symbols) {
        this.file = file;
        this.debianPackage = debianPackage;
        this.symbols = symbols;
    }

    /**
     * Loads it by the rules of the dynamic linker.
     *
     * @param debianPackage which has it, for the message
     */
    @SuppressWarnings("restricted")
    static NativeLibrary load(String file, String debianPackage) throws CorosyncException {
        try {
            return new NativeLibrary(file, debianPackage, SymbolLookup.libraryLookup(file, Arena.global()));
        } catch (IllegalArgumentException e) {
            throw new CorosyncException(
                    "the library " + file + " is missing or cannot be loaded", install(debianPackage));
        }
    }

    private static String install(String debianPackage) {
        return "install the package " + debianPackage + " (apt install " + debianPackage + ")";
    }

    /** A function that answers a {@code cs_error_t}. */
    Function function(String name, MemoryLayout... arguments) throws CorosyncException {
        var symbol = symbols.find(name)
                .orElseThrow(() -> new CorosyncException(
                        "the library " + file + " is too old: it lacks " + name,
                        install(debianPackage) + " of corosync 3.1 or newer"));
        return new Function(name, Native.link(symbol, FunctionDescriptor.of(JAVA_INT, arguments)));
    }

    /**
     * A pointer for C to a method without a result; it must not throw.
     *
     * @param type of the method, of which C gives each argument as these layouts say
     */
    static MemorySegment callback(
            MethodHandles.Lookup lookup,
            Object target,
            String method,
            MethodType type,
            Arena life,
            MemoryLayout... layouts) {
        try {
            var handle = lookup.findVirtual(target.getClass(), method, type).bindTo(target);
            return Native.callback(handle, FunctionDescriptor.ofVoid(layouts), life);
        } catch (ReflectiveOperationException e) {
            throw Native.unchecked(e);
        }
    }
}
