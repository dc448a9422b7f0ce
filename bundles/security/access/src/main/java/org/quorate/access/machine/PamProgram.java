package org.quorate.access.machine;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.DataInputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

/**
 * Runs one Linux-PAM transaction as a process of its own. {@link PamProcesses} copies this one class file out of the bundle, so the
 * class must have no nested classes, and may use only the JDK.
 *
 * <p>Standard input has four strings in the format of {@link java.io.DataOutput}: the directory of the service file (empty for the
 * system's), the user, the client's address (may be empty) and the password (empty to check only the account). The result is a line
 * on standard output: {@value #RESULT}, a verdict, and the reason. The exit code means nothing, because a module can call {@code exit}.
 */
@SuppressWarnings("restricted")
final class PamProgram {
    static final String SERVICE = "quorate";
    static final String RESULT = "quorate-pam-result";
    static final String ACCEPTED = "accepted";
    static final String REFUSED = "refused";
    static final String FAILED = "failed";

    private static final int PAM_SUCCESS = 0;
    private static final int PAM_NEW_AUTHTOK_REQD = 12;
    private static final int PAM_CONV_ERR = 19;
    private static final int PAM_MODULE_UNKNOWN = 28;
    private static final int PAM_RHOST = 4;
    private static final int PAM_FAIL_DELAY = 10;
    private static final int PAM_PROMPT_ECHO_OFF = 1;
    private static final int PAM_ERROR_MSG = 3;
    private static final int PAM_TEXT_INFO = 4;

    /** Without this flag, Debian's {@code nullok} accepts any password for an account that has none. */
    private static final int PAM_DISALLOW_NULL_AUTHTOK = 1;

    /** Each of {@code pam_conv}, {@code pam_message} and {@code pam_response} has two fields of this size. */
    private static final long WORD = ADDRESS.byteSize();

    private static final Linker LINKER = Linker.nativeLinker();
    private static final Arena ARENA = Arena.global();

    /** Also finds the functions of the C library, on which libpam depends. */
    private final SymbolLookup library = SymbolLookup.libraryLookup("libpam.so.0", ARENA);

    private final StringBuilder messages = new StringBuilder();
    private final String password;

    private PamProgram(String password) {
        this.password = password;
    }

    public static void main(String[] arguments) {
        String result;
        try {
            var input = new DataInputStream(System.in);
            var directory = input.readUTF();
            var user = input.readUTF();
            var address = input.readUTF();
            result = new PamProgram(input.readUTF()).run(directory, user, address);
        } catch (Throwable e) {
            result = String.join(" ", FAILED, e.toString());
        }
        System.out.println();
        System.out.println(String.join(" ", RESULT, result.replace('\n', ' ')));
    }

    private String run(String directory, String userName, String address) throws Throwable {
        var user = ARENA.allocateFrom(userName);
        if (password.isEmpty() && pointer("getpwnam", user).address() == 0) {
            return ACCEPTED;
        }
        var service = ARENA.allocateFrom(SERVICE);
        var handle = ARENA.allocate(ADDRESS);
        int status = directory.isEmpty()
                ? call("pam_start", service, user, conversation(), handle)
                : call("pam_start_confdir", service, user, conversation(), ARENA.allocateFrom(directory), handle);
        if (status != PAM_SUCCESS) {
            return describe(FAILED, "start", status);
        }
        var pam = handle.get(ADDRESS, 0);
        // libpam calls this function instead of sleeping after a failure; getpid ignores its arguments. The node limits
        // failed logins.
        status = call("pam_set_item", pam, PAM_FAIL_DELAY, library.findOrThrow("getpid"));
        if (status == PAM_SUCCESS && !address.isEmpty()) {
            status = call("pam_set_item", pam, PAM_RHOST, ARENA.allocateFrom(address));
        }
        var step = "start";
        if (status == PAM_SUCCESS && !password.isEmpty()) {
            step = "auth";
            status = call("pam_authenticate", pam, PAM_DISALLOW_NULL_AUTHTOK);
        }
        if (status == PAM_SUCCESS) {
            step = "account";
            status = call("pam_acct_mgmt", pam, password.isEmpty() ? 0 : PAM_DISALLOW_NULL_AUTHTOK);
        }
        call("pam_end", pam, status);
        // The age of the machine's password does not matter to a login that has not used it.
        boolean accepted = status == PAM_SUCCESS || (status == PAM_NEW_AUTHTOK_REQD && password.isEmpty());
        return accepted ? ACCEPTED : describe(status == PAM_MODULE_UNKNOWN ? FAILED : REFUSED, step, status);
    }

    private String describe(String verdict, String step, int status) throws Throwable {
        var reason = text(pointer("pam_strerror", MemorySegment.NULL, status));
        return String.join("", verdict, " ", step, ": ", reason, messages);
    }

    private MemorySegment conversation() throws ReflectiveOperationException {
        var descriptor = FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, ADDRESS, ADDRESS);
        var method = MethodHandles.lookup().bind(this, "converse", descriptor.toMethodType());
        var conversation = ARENA.allocate(ADDRESS, 2);
        conversation.set(ADDRESS, 0, LINKER.upcallStub(method, descriptor, ARENA));
        return conversation;
    }

    /** Answers hidden prompts with the password, and records the modules' messages. PAM frees the responses. */
    @SuppressWarnings("unused") // libpam calls it
    private int converse(int count, MemorySegment requests, MemorySegment result, MemorySegment data) throws Throwable {
        var responses = pointer("calloc", (long) count, 2 * WORD).reinterpret(count * 2 * WORD);
        for (int i = 0; i < count; i++) {
            var request =
                    requests.reinterpret(count * WORD).getAtIndex(ADDRESS, i).reinterpret(2 * WORD);
            int style = request.get(JAVA_INT, 0);
            if (style == PAM_PROMPT_ECHO_OFF && !password.isEmpty()) {
                responses.set(ADDRESS, i * 2 * WORD, pointer("strdup", ARENA.allocateFrom(password)));
            } else if (style == PAM_ERROR_MSG || style == PAM_TEXT_INFO) {
                messages.append("; ").append(text(request.get(ADDRESS, WORD)));
            } else {
                messages.append("; a module asks for more than the password");
                return PAM_CONV_ERR;
            }
        }
        result.reinterpret(WORD).set(ADDRESS, 0, responses);
        return PAM_SUCCESS;
    }

    private static String text(MemorySegment string) {
        return string.address() == 0 ? "" : string.reinterpret(Long.MAX_VALUE).getString(0);
    }

    private int call(String name, Object... arguments) throws Throwable {
        return (int) link(name, JAVA_INT, arguments).invokeWithArguments(arguments);
    }

    private MemorySegment pointer(String name, Object... arguments) throws Throwable {
        return (MemorySegment) link(name, ADDRESS, arguments).invokeWithArguments(arguments);
    }

    private MethodHandle link(String name, MemoryLayout result, Object... arguments) {
        var layouts = new MemoryLayout[arguments.length];
        for (int i = 0; i < layouts.length; i++) {
            layouts[i] =
                    arguments[i] instanceof Integer ? JAVA_INT : arguments[i] instanceof Long ? JAVA_LONG : ADDRESS;
        }
        return LINKER.downcallHandle(library.findOrThrow(name), FunctionDescriptor.of(result, layouts));
    }
}
