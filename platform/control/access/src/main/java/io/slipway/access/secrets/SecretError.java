package io.slipway.access.secrets;

/** A request to the secret store that is refused. */
final class SecretError extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String code;

    /**
     * @param status the HTTP status
     * @param code for programs, such as {@code ERR_UNKNOWN_SECRET}
     * @param message the problem and its solution
     */
    SecretError(int status, String code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    static SecretError invalid(String message) {
        return new SecretError(400, "ERR_INVALID_DATA", message);
    }

    static SecretError unknown(String path) {
        return new SecretError(
                404, "ERR_UNKNOWN_SECRET", "there is no secret '" + path + "'; 'slipway secret list' shows them");
    }

    int status() {
        return status;
    }

    String code() {
        return code;
    }
}
