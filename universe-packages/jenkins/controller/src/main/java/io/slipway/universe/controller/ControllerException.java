package io.slipway.universe.controller;

/** A controller cannot be started or backed up. The message says what users can do. */
final class ControllerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ControllerException(String message) {
        super(message);
    }
}
