package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.DockerEngine;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Short names lead to all ports on a {@code slipway up} without root. The containers use this machine's programs. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.CURL, Need.SHOP_IMAGES})
@LongTest(guards = {"dns", "vips", "node"})
@SystemTest
class UpAllPortsSystemTest {
    private static final String SERVER = """
        import os, socket
        server = socket.socket(type=socket.SOCK_DGRAM)
        server.bind(("", 8125))
        while True:
            server.sendto(os.environ["VERSION"].encode(), server.recvfrom(9)[1])
        """;

    /** It keeps one socket and one address, as clients of StatsD do. */
    private static final String SENDER = """
        import contextlib, socket, time
        client = socket.socket(type=socket.SOCK_DGRAM)
        client.settimeout(1)
        client.connect(("ml", 8125))
        while True:
            time.sleep(0.2)
            with contextlib.suppress(OSError):
                client.send(b"?")
                print(client.recv(9), flush=True)
        """;

    private static final String NGINX = """
        user root root; pid /tmp/nginx.pid; events {}
        http { access_log off; resolver 127.0.0.11; server {
            listen 81;
            location /once { proxy_pass http://ml:3003/; }
            location /each { proxy_pass http://$arg_name:3003/; }
        } }
        """;

    @TempDir
    Path folder;

    private Laptop laptop;

    private static String app(String id, String label, String fields) {
        String volumes = Stream.of("/usr", "/lib", "/lib64", "/etc/group")
                .filter(path -> Files.exists(Path.of(path)))
                .map(path -> "{'hostPath':'%s','containerPath':'%s','mode':'RO'}".formatted(path, path))
                .collect(Collectors.joining(","));
        return "{'id':'" + id
                + "','cpus':0.1,'mem':128,'taskKillGracePeriodSeconds':0,'networks':[{'mode':'container/bridge'}],"
                + "'container':{'docker':{'image':'test-web','parameters':[{'key':'label','value':'" + label + "'}]},"
                + "'portMappings':[],'volumes':[" + volumes + "]}," + fields + "}";
    }

    private static String piped(String text, String command) {
        return "echo " + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)) + " | base64 -d | "
                + command;
    }

    private static String server(String version) {
        return app(
                "/shop/ml",
                version,
                "'env':{'VERSION':'" + version
                        + "'},'labels':{'SLIPWAY_ALL_PORTS':'true','SLIPWAY_SHORT_NAMES':'ml,api.shop.test','SLIPWAY_DRAIN_TIMEOUT':'600'},"
                        + "'healthChecks':[{'protocol':'COMMAND','delaySeconds':0,'intervalSeconds':2,'timeoutSeconds':20,'maxConsecutiveFailures':0,"
                        + "'command':{'value':'test ! -e /ill'}}],'cmd':'echo $VERSION >/www/index.html; httpd -p 3003 -h /www; busybox nc -ll -p 7 -e cat & "
                        + piped(SERVER, "python3.11") + "'");
    }

    private String client(String script) {
        return laptop.in("client", script);
    }

    private void reaches(String url, String expected) {
        laptop.await(expected, () -> client("busybox wget -qO- http://" + url));
    }

    @Test
    void undeclaredPortsFollowHealthWeightsAndDrainingAtOneAddress() throws IOException {
        try (Laptop started = new Laptop(folder, Laptop.NOBODY, DockerEngine::current)) {
            laptop = started;
            laptop.up();
            assertThat(laptop.get("/slipway/v1/network")).contains("\"allPorts\":true");
            laptop.send("POST", "/v2/apps", server("first"));
            laptop.send("POST", "/v2/apps", app("/shop/client", "client", "'instances':1"));
            reaches("ml:3003", "first");
            assertThat(client("mkdir -p /var/lib/nginx; "
                            + piped(NGINX, "cat >/tmp/conf; nginx -e /tmp/log -c /tmp/conf")))
                    .isEmpty();
            client(piped(SENDER, "python3.11 >/tmp/udp 2>&1 &"));
            for (String url : List.of(
                    "api.shop.test:3003",
                    "127.0.0.1:81/each?name=api.shop.test",
                    "127.0.0.1:81/each?name=ml",
                    "ml-shop.marathon.containerip.dcos.thisdcos.directory:3003",
                    "ml-shop.marathon.autoip.dcos.thisdcos.directory:3003")) {
                reaches(url, "first");
            }
            reaches("ml:3004", "Connection refused");
            laptop.send(
                    "POST",
                    "/v2/apps",
                    app(
                            "/shop/ill",
                            "ill",
                            "'cmd':'echo waiting >/www/index.html; httpd -f -p 3003 -h /www',"
                                    + "'healthChecks':[{'protocol':'COMMAND','maxConsecutiveFailures':0,'command':{'value':'false'}}]"));
            reaches("ill:3003", "waiting");
            assertThat(laptop.get("/net/v1/vips")).doesNotContain("ill.shop", "client.shop");
            laptop.send("DELETE", "/v2/apps/shop/ill?force=true", "");
            assertThat(client("cat /etc/resolv.conf")).contains("ndots:3");
            laptop.in("first", "touch /ill");
            reaches("ml:3003", "Connection refused");
            laptop.in("first", "rm /ill");
            reaches("127.0.0.1:81/once", "first");
            laptop.await("first", () -> client("tail -n 1 /tmp/udp"));
            aCanaryGetsItsShareAndTheOldTaskDrains();
            laptop.stop();
            reaches("api.shop.test.:3003", "second");
            laptop.up();
            laptop.await("\"tasksHealthy\":1", () -> laptop.get("/v2/apps/shop/ml"));
            reaches("ml-shop.marathon.containerip.dcos.thisdcos.directory:3003", "second");
            reaches("127.0.0.1:81/once", "second");
        }
    }

    private void aCanaryGetsItsShareAndTheOldTaskDrains() {
        client("(until [ -e /tmp/end ]; do cat /www/index.html; sleep 0.2; done | busybox nc ml 7) >/tmp/echo 2>&1 &");
        laptop.await("in the image", () -> client("cat /tmp/echo"));
        laptop.shell(
                        piped(
                                server("second").replace('\'', '"'),
                                "cat >~/ml.json; slipway deploy -f ~/ml.json --strategy canary --steps 20:manual --keep-old 1s --until-hold; [ $? = 5 ]"))
                .orFail();
        reaches("ml:3003", "second");
        String count =
                client("for i in $(seq 400); do busybox wget -qO- http://127.0.0.1:81/once; done | grep -c second");
        assertThat(Integer.parseInt(count.strip())).isBetween(35, 130);
        laptop.shell("slipway release promote /shop/ml --full").orFail();
        laptop.await("second", () -> client("tail -n 1 /tmp/udp"));
        laptop.await("\"open\":1", () -> laptop.get("/net/v1/vips/node"));
        client("sleep 8; echo still open >/www/index.html"); // without the connection, the task would stop meanwhile
        laptop.await("still open", () -> client("tail -n 1 /tmp/echo"));
        client("touch /tmp/end");
        laptop.await(
                "[]",
                () -> "[" + laptop.engine.docker("ps", "-qf", "label=first").strip() + "]");
    }
}
