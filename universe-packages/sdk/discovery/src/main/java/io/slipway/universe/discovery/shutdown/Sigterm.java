package io.slipway.universe.discovery.shutdown;

import java.lang.reflect.Proxy;

/**
 * Handles SIGTERM before the JVM's shutdown hooks, which all run concurrently. Uses reflection because compilers warn
 * about {@code sun.misc.Signal}, although every JDK supports it (module jdk.unsupported).
 */
final class Sigterm {
    private Sigterm() {}

    /** Calls {@code action} instead of stopping the JVM. Has no effect on a JVM without {@code sun.misc.Signal}. */
    static void handle(Runnable action) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object proxy = Proxy.newProxyInstance(
                    Sigterm.class.getClassLoader(), new Class<?>[] {handler}, (self, method, arguments) -> {
                        if (method.getName().equals("handle")) {
                            action.run();
                        }
                        return null;
                    });
            signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance("TERM"), proxy);
        } catch (ReflectiveOperationException e) {
            System.err.println("cannot handle SIGTERM, the node will stop at once: " + e);
        }
    }
}
