package io.slipway.universe.jenkins.controller;

/** A request to a controller failed, or its response was invalid. */
public final class ControllerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param message for users: what failed, the response, what to do */
    public ControllerException(String message) {
        super(message);
    }
}
