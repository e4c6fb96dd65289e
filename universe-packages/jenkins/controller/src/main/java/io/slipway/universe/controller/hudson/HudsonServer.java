package io.slipway.universe.controller.hudson;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eclipse.jetty.security.HashLoginService;
import org.eclipse.jetty.security.UserStore;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.webapp.WebAppClassLoader;
import org.eclipse.jetty.webapp.WebAppContext;

/**
 * Runs a Hudson war in an embedded server, since the war's own launcher refuses Java 9 and newer. Arguments: war, host,
 * port, prefix, folder for the unpacked war. Stops gracefully on SIGTERM with exit code 143. Exit code 1: it could not
 * start.
 */
public final class HudsonServer {
    private static final int STOP_MS = 20_000;

    private HudsonServer() {}

    /** The program. */
    public static void main(String[] args) {
        try {
            InetAddress host = InetAddress.getByName(args[1]);
            Server server = new Server(new InetSocketAddress(host, Integer.parseInt(args[2])));
            server.setHandler(app(Path.of(args[0]), args[3], host, Path.of(args[4])));
            server.setStopAtShutdown(true);
            server.setStopTimeout(STOP_MS);
            server.start();
            server.join();
        } catch (Exception e) {
            // The war and the server may throw any exception.
            System.err.println("Hudson cannot start: " + e);
            System.exit(1);
        }
    }

    private static WebAppContext app(Path war, String prefix, InetAddress host, Path unpacked) throws Exception {
        WebAppContext app = new WebAppContext(war.toAbsolutePath().toString(), prefix);
        app.setTempDirectory(Files.createDirectories(unpacked).toFile());
        app.setThrowUnavailableOnStartupException(true);
        // The war's login page needs a login service with this name, but Hudson manages the users itself.
        HashLoginService noUsers = new HashLoginService("default");
        noUsers.setUserStore(new UserStore());
        app.getSecurityHandler().setLoginService(noUsers);
        WebAppClassLoader classes = new WebAppClassLoader(app);
        classes.addTransformer(new BindAddressTransformer(host));
        app.setClassLoader(classes);
        return app;
    }
}
