package io.slipway.universe.sparkmanager;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.ServerSocket;
import org.apache.spark.SparkConf;
import org.apache.spark.deploy.history.HistoryServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs Spark's history server on a free port, and tells the Spark service its address as the UI of the application
 * {@code history}.
 */
public final class HistoryProgram {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryProgram.class);
    private static final String PATH = "/v1/applications/history";
    private static final long REPEAT_MS = 15_000;

    private HistoryProgram() {}

    /** Runs until the process is stopped. */
    public static void main(String[] args) throws IOException {
        SparkConf conf = new SparkConf();
        int port = freePort();
        System.setProperty("spark.history.ui.port", String.valueOf(port));
        String host = conf.get("spark.driver.host");
        ObjectNode description = JsonNodeFactory.instance.objectNode();
        description.put("name", "history server");
        description.put("driver", "spark://history@" + host + ":" + port);
        description.put("ui", "http://" + host + ":" + port);
        description.put("submission", conf.get("spark.slipway.submission", ""));
        ServiceClient service = ServiceClient.of(conf, conf.get("spark.master"));
        Thread register = new Thread(() -> register(service, description), "register");
        register.setDaemon(true);
        register.start();
        HistoryServer.main(args);
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    /** The service forgets applications that are silent. */
    private static void register(ServiceClient service, ObjectNode description) {
        while (true) {
            try {
                service.send("PUT", PATH, description);
            } catch (IOException | ServiceException e) {
                LOG.warn("The UI cannot be reached yet: {}", e.getMessage());
            } catch (InterruptedException e) {
                return;
            }
            try {
                Thread.sleep(REPEAT_MS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }
}
