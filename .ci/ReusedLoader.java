import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps Error Prone and NullAway loaded between the compilations of one Maven thread. Otherwise javac loads them, and the JVM compiles them,
 * twice for each module. The option {@code -XDprocloader} selects this class; javac ignores the option if the class is absent.
 */
public final class ReusedLoader extends ClassLoader {
    private static final ThreadLocal<Map<String, ClassLoader>> LOADERS = ThreadLocal.withInitial(HashMap::new);

    /** Called by javac with the processor path. */
    public ReusedLoader(URL[] path, ClassLoader parent) {
        super(LOADERS.get().computeIfAbsent(Arrays.toString(path), _ -> new URLClassLoader(path, parent)));
    }
}
