package io.slipway.certificates;

/** A certificate, key or request is invalid; the message says why, and what to do. */
public final class CertificateException extends RuntimeException {
    CertificateException(String message) {
        super(message);
    }

    CertificateException(String message, Throwable cause) {
        super(message, cause);
    }
}
