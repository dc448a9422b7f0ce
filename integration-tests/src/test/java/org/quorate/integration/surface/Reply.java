package org.quorate.integration.surface;

/**
 * The result of one request.
 *
 * @param status the exit code or HTTP status
 * @param output standard output or the body
 * @param errors standard error
 */
record Reply(int status, String output, String errors) {
    static boolean isSuccess(int status) {
        return status == 0 || status == 200;
    }

    @Override
    public String toString() {
        return (status + " " + output + errors).strip();
    }
}
