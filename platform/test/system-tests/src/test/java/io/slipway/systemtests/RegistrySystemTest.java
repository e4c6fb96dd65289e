package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Commands;
import io.slipway.testing.DockerEngine;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two teams use the package {@code registry} with real Distribution, skopeo and Docker, on a host of their own. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.SKOPEO, Need.OPENSSL})
@LongTest(guards = {"registry", "overview"})
@SystemTest
class RegistrySystemTest {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String PASSWORD = "a long password of an account";
    private static final int LAYER_BYTES = 3 << 20;

    @TempDir
    Path folder;

    private Host host;
    private Slipway admin;
    private String registry;
    private final Map<String, String> tokens = new HashMap<>();

    @Test
    void teamsKeepApartAndRetentionSparesWhatARollbackNeeds() throws IOException {
        assertThat(folder.toFile().setExecutable(true, false)).isTrue();
        try (HostNetwork network = new HostNetwork(Files.createDirectory(folder.resolve("hosts")))) {
            host = network.host("node");
            String address = network.address("node");
            registry = address + ":31500";
            admin = Slipway.at("http://" + address + ":7070");
            Path first = Files.writeString(
                    folder.resolve("first"), "admin:" + TestImages.HTPASSWD.split(":")[1]);
            Files.setPosixFilePermissions(first, PosixFilePermissions.fromString("rw-------"));
            Map<String, String> settings = Map.of("host", address, "join-token", MasterFleet.TOKEN);
            try (DockerEngine engine = DockerEngine.inNetworkOf(host.pid(), "--insecure-registry=" + registry);
                    RoleProcess master =
                            role("master", settings, Map.of("auth", "true", "initial-admin-file", first.toString()));
                    RoleProcess agent = role(
                            "agent",
                            settings,
                            Map.of(
                                    "masters",
                                    admin.url(),
                                    "docker",
                                    engine.socket().toString(),
                                    "resources",
                                    "cpus:4;mem:4096;disk:4096;ports:[31000-32000]"))) {
                engine.start();
                master.start();
                agent.start();
                createTeams();
                anUpdateKeepsImagesAndUsers(engine);
                rightsGoByPath();
                List<String> digests = stagingIsPromoted();
                anotherTeamCannotStartIt(engine, digests.get(1));
                retentionFreesSpace(engine, digests);
                aLaterTeamStartsNoImageOfAnEarlierOne();
                aFailedRunIsAProblemAndDeletesNothing();
                itServesWithTls(address);
            }
        }
    }

    private RoleProcess role(String role, Map<String, String> common, Map<String, String> own) {
        Map<String, String> all = new HashMap<>(common);
        all.putAll(own);
        return new RoleProcess(role, folder, role, all).on(Optional.of(host));
    }

    private void createTeams() {
        tokens.put("admin", admin.logIn("admin", "open-sesame"));
        admin.put("/slipway/v1/teams/shop", "{}");
        admin.put("/slipway/v1/teams/bank", "{}");
        for (String account : List.of(
                "shop-ci developer /shop",
                "bank-ci developer /bank",
                "guest viewer /shop",
                "registry developer /registry")) {
            String[] words = account.split(" ");
            admin.put("/acs/api/v1/users/" + words[0], "{'password':'" + PASSWORD + "'}");
            admin.put(
                    "/acs/api/v1/users/" + words[0] + "/grants",
                    "{'role':'" + words[1] + "','path':'" + words[2] + "'}");
            tokens.put(
                    words[0],
                    cli("admin", "auth token create registry --json --for " + words[0])
                            .json()
                            .path("token")
                            .asText());
        }
        admin.put("/acs/api/v1/users/registry/grants", "{'role':'viewer','path':'/'}");
        admin.put("/secrets/v1/secret/default/registry/account", "{'value':'" + tokens.get("registry") + "'}");
        tokens.put("alice", "open-sesame");
    }

    private void anUpdateKeepsImagesAndUsers(DockerEngine engine) throws IOException {
        TestImages.buildRegistry(engine, "registry:3.1.2");
        admin.put("/secrets/v1/secret/default/registry-users", "{'value':'" + TestImages.HTPASSWD + "'}");
        cli("admin", "package install registry --wait --set node.disk=200 --set security.users=registry-users");
        String before = push("alice", "base/busybox:1");

        assertThat(attempt("admin", "package update registry --set security.teams=true")
                        .err())
                .contains("node.program");
        cli(
                "admin",
                "package update registry --wait --yes --set node.program=docker-registry --set security.teams=true"
                        + " --set retention.enabled=true --set retention.keep-last=1 --set retention.keep-days=0"
                        + " --set retention.quiet-seconds=2 --set retention.hour=-1"
                        + " --set service.account-token=registry/account --timeout 90s");

        assertThat(inspect("alice", "base/busybox:1").orFail()).contains(before);
        assertThat(inspect("bank-ci", "base/busybox:1").orFail()).contains(before);
    }

    private void rightsGoByPath() throws IOException {
        push("admin", "base/busybox:2");
        push("bank-ci", "bank/ledger:1");
        push("shop-ci", "shop/web:unused");
        String image = pack("refused");
        assertThat(copy("bank-ci", image, "shop/web:unused").said()).contains("bank-ci may not push to shop/web");
        assertThat(copy("bank-ci", image, "base/busybox:1").said()).contains("may not push");
        assertThat(copy("guest", image, "shop/web:unused").said()).contains("may not push");
        assertThat(inspect("guest", "shop/web:unused").exitCode()).isZero();
        assertThat(inspect("bank-ci", "shop/web:unused").said()).contains("bank-ci may not pull shop/web");
        assertThat(api("bank-ci", "GET", "_catalog").body())
                .contains("bank/ledger", "base/busybox")
                .doesNotContain("shop");
        assertThat(api("bank-ci", "GET", "_catalog?n=1").headers().firstValue("Link"))
                .get()
                .asString()
                .contains("last=bank/ledger");

        String layer = skopeo(
                        "inspect",
                        "--tls-verify=false",
                        "--creds",
                        login("guest"),
                        "--format",
                        "{{index .Layers 0}}",
                        url("shop/web:unused"))
                .orFail()
                .strip();
        String mount = "/blobs/uploads/?from=shop/web&mount=" + layer;
        assertThat(api("shop-ci", "POST", "shop/other" + mount).statusCode()).isEqualTo(201);
        assertThat(api("bank-ci", "POST", "bank/copy" + mount).statusCode()).isEqualTo(202);
        assertThat(api("bank-ci", "GET", "bank/copy/blobs/" + layer).statusCode())
                .isEqualTo(404);

        String file = folder.resolve("auth.json").toString();
        skopeo("login", "--tls-verify=false", "--authfile", file, "-u", "any", "-p", tokens.get("guest"), registry)
                .orFail();
        admin.send("DELETE", "/acs/api/v1/users/guest/tokens", "");
        Slipway.await(
                "the revoked token to be refused",
                LIMIT,
                () -> api("guest", "GET", "").statusCode() == 401 ? true : null);
    }

    /** The tag moves with each release, so only the digests lead to the earlier images. */
    private List<String> stagingIsPromoted() throws IOException {
        List<String> digests = new ArrayList<>();
        for (int release = 0; release < 2; release++) {
            digests.add(push("shop-ci", "shop/web:main"));
            cli("shop-ci", "deploy -f " + app("/shop/staging/web") + " --var image=" + registry + "/shop/web:main");
        }
        digests.add(push("shop-ci", "shop/web:main"));

        String image = cli("shop-ci", "app image /shop/staging/web").out().strip();
        assertThat(image).isEqualTo(registry + "/shop/web:main@" + digests.get(1));
        cli("shop-ci", "deploy -f " + app("/shop/prod/web") + " --var image=" + image);
        assertThat(cli("shop-ci", "app image /shop/prod/web --json")
                        .json()
                        .path("digest")
                        .asText())
                .isEqualTo(digests.get(1));
        cli("shop-ci", "app exec /shop/prod/web -- true");
        assertThat(attempt("bank-ci", "app image /shop/prod/web").exitCode()).isEqualTo(1);
        return digests;
    }

    private void anotherTeamCannotStartIt(DockerEngine engine, String digest) throws IOException {
        String pod = "{'id':'/shop/pair','containers':[%s,%s]}"
                .formatted(container("one", "shop/web:main"), container("two", "base/busybox:1"));
        cli("shop-ci", "pod add --wait -f " + Files.writeString(folder.resolve("pod.json"), pod.replace('\'', '"')));
        String byTag =
                cli("shop-ci", "pod image /shop/pair --container one").out().strip();
        assertThat(attempt("shop-ci", "pod image /shop/pair").err()).contains("one, two");

        assertThat(engine.docker("image", "inspect", byTag, registry + "/shop/web@" + digest))
                .isNotBlank();
        for (String image : List.of(registry + "/shop/web@" + digest, byTag, registry + "/bank/ledger@" + digest)) {
            Slipway.Outcome refused =
                    attempt("bank-ci", "deploy --max-failures 1 -f " + app("/bank/web") + " --var image=" + image);
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.out() + refused.err())
                    .contains(image.contains("/shop/") ? "a task of /bank may not pull shop/web" : "manifest unknown");
            assertThat(attempt("bank-ci", "app image /bank/web").exitCode()).isEqualTo(1);
            attempt("bank-ci", "app remove /bank/web --force --wait");
        }
    }

    private void aLaterTeamStartsNoImageOfAnEarlierOne() throws IOException {
        push("bank-ci", "bank/web:old");
        String deploy = "deploy --max-failures 1 -f " + app("/bank/web") + " --var image=";
        cli("bank-ci", deploy + registry + "/bank/web:old");
        String byDigest = cli("bank-ci", "app image /bank/web").out().strip();
        cli("bank-ci", "app remove /bank/web --wait");
        Slipway.Outcome removed = cli("admin", "team remove bank");
        assertThat(removed.out() + removed.err()).contains("Its images stay in /registry");
        cli("admin", "team create bank --developer bank-ci");

        Slipway.Outcome unresolved = attempt("bank-ci", deploy + registry + "/bank/web:old");
        assertThat(unresolved.exitCode()).isEqualTo(2);
        assertThat(unresolved.err()).contains("cannot be resolved", "manifest unknown");
        Slipway.Outcome refused = attempt("bank-ci", deploy + byDigest);
        assertThat(refused.exitCode()).as("although the agent has a copy").isEqualTo(1);
        assertThat(refused.out() + refused.err()).contains("manifest unknown");
        cli("bank-ci", "app remove /bank/web --force --wait");
        assertThat(api("admin", "GET", "_catalog").body()).containsPattern("removed_teams/bank/[^/]+/web");
    }

    private String container(String name, String image) {
        return "{'name':'" + name + "','image':{'kind':'DOCKER','id':'" + registry + "/" + image + "'},"
                + "'resources':{'cpus':0.1,'mem':32},'exec':{'command':{'shell':'sleep 900'}}}";
    }

    private void retentionFreesSpace(DockerEngine engine, List<String> digests) throws IOException {
        push("shop-ci", "shop/report:nightly");
        push("shop-ci", "shop/report:newer");
        cli("shop-ci", "job add shop.report --image " + registry + "/shop/report:nightly --cmd true");
        String old = push("shop-ci", "shop/web:old");
        push("shop-ci", "shop/web:newest");
        assertThat(api("shop-ci", "DELETE", "shop/web/manifests/" + digests.get(0))
                        .body())
                .contains("kept version");

        JsonNode planned =
                cli("admin", "service registry shell -- clean --dry-run --json").json();
        assertThat(planned.findValues("tags"))
                .extracting(tags -> tags.path(0).asText())
                .containsExactly("unused", "old");
        assertThat(inspect("shop-ci", "shop/web:old").exitCode()).isZero();

        long before = stored();
        assertThat(cli("admin", "service registry shell -- clean").out()).contains("Deleted 2 manifests");
        assertThat(before - stored()).isGreaterThan(2L * LAYER_BYTES);
        assertThat(inspect("shop-ci", "shop/web@" + old).said()).contains("manifest unknown");
        copy("shop-ci", "tarball:" + folder.resolve("old.tar"), "shop/web:again")
                .orFail();
        skopeo(
                        "copy",
                        "--src-tls-verify=false",
                        "--src-creds",
                        login("shop-ci"),
                        url("shop/web:again"),
                        "dir:" + folder.resolve("again"))
                .orFail();

        engine.docker("rmi", registry + "/shop/web@" + digests.get(0));
        cli("shop-ci", "app rollback /shop/staging/web");
        assertThat(cli("shop-ci", "app image /shop/staging/web").out()).contains(digests.get(0));
        cli("shop-ci", "job run shop.report --wait");
    }

    private void aFailedRunIsAProblemAndDeletesNothing() throws IOException {
        String digest = push("shop-ci", "shop/web:damaged").substring("sha256:".length());
        Path manifest = files().filter(file -> file.endsWith(digest + "/data"))
                .findFirst()
                .orElseThrow();
        byte[] content = Files.readAllBytes(manifest);
        Files.writeString(manifest, "{");

        assertThat(attempt("admin", "service registry shell -- clean").err())
                .contains("after deleting 0", "is damaged");
        assertThat(admin.awaitProblem("service-warning:/registry").path("cause").asText())
                .contains("retention failed");
        Files.write(manifest, content);
        assertThat(inspect("shop-ci", "shop/web:again").exitCode()).isZero();
    }

    private void itServesWithTls(String address) throws IOException {
        Path trusted = Files.createDirectory(folder.resolve("trusted"));
        Path pem = folder.resolve("tls.pem");
        Commands.run(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-subj",
                "/CN=registry",
                "-addext",
                "subjectAltName=IP:" + address,
                "-keyout",
                pem.toString(),
                "-out",
                trusted.resolve("ca.crt").toString());
        Files.writeString(pem, Files.readString(pem) + Files.readString(trusted.resolve("ca.crt")));
        cli("admin", "secret create registry-tls --value-file " + pem);
        cli("admin", "package update registry --wait --set security.certificate=registry-tls");

        skopeo(
                        "copy",
                        "--dest-cert-dir",
                        trusted.toString(),
                        "--dest-creds",
                        login("shop-ci"),
                        pack("tls"),
                        url("shop/web:tls"))
                .orFail();
        cli("shop-ci", "deploy -f " + app("/shop/staging/web") + " --var image=" + registry + "/shop/web:tls");
        assertThat(admin.awaitProblem("service-warning:/registry").path("cause").asText())
                .contains("is damaged");
    }

    private Stream<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(host.seen(folder.resolve("agent")))) {
            return all
                    .filter(file -> file.toString().contains("/v2/blobs/") && file.endsWith("data"))
                    .toList()
                    .stream();
        }
    }

    private long stored() throws IOException {
        return files().mapToLong(file -> file.toFile().length()).sum();
    }

    private Path app(String id) throws IOException {
        return Files.writeString(
                folder.resolve("web.yaml"),
                "id: " + id
                        + "\nimage: ${image}\ncmd: httpd -f -p 80 -h /www\nport: 80\nhealth: /\ncpus: 0.1\nmem: 32\n");
    }

    /** Returns an image of BusyBox with a layer of its own, as skopeo names it. */
    private String pack(String name) throws IOException {
        Path archive = Files.move(
                TestImages.pack(folder.resolve("image")),
                folder.resolve(name + ".tar"),
                StandardCopyOption.REPLACE_EXISTING);
        byte[] filler = new byte[LAYER_BYTES];
        new Random().nextBytes(filler);
        Files.write(folder.resolve("filler"), filler);
        Commands.run("tar", "-rf", archive.toString(), "-C", folder.toString(), "filler");
        return "tarball:" + archive;
    }

    /** Pushes a new image, and returns its digest. */
    private String push(String user, String name) throws IOException {
        copy(user, pack(name.substring(name.indexOf(':') + 1)), name).orFail();
        return Files.readString(folder.resolve("digest")).strip();
    }

    private Commands.Outcome copy(String user, String source, String name) {
        return skopeo(
                "copy",
                "--dest-tls-verify=false",
                "--dest-creds",
                login(user),
                "--digestfile",
                folder.resolve("digest").toString(),
                source,
                url(name));
    }

    private Commands.Outcome inspect(String user, String name) {
        return skopeo("inspect", "--tls-verify=false", "--creds", login(user), url(name));
    }

    private static Commands.Outcome skopeo(String... arguments) {
        return Commands.attempt(
                Stream.concat(Stream.of("skopeo"), Stream.of(arguments)).toList(),
                "",
                Map.of("no_proxy", "*", "NO_PROXY", "*"));
    }

    private String url(String name) {
        return "docker://" + registry + "/" + name;
    }

    private String login(String user) {
        return user + ":" + tokens.get(user);
    }

    private HttpResponse<String> api(String user, String method, String path) {
        String basic = Base64.getEncoder().encodeToString(login(user).getBytes(StandardCharsets.UTF_8));
        return Slipway.at("http://" + registry).send(method, "/v2/" + path, "", "Authorization", "Basic " + basic);
    }

    private Slipway.Outcome attempt(String user, String command) {
        return Slipway.run(
                Map.of("SLIPWAY_URL", admin.url(), "SLIPWAY_TOKEN", tokens.get(user)), LIMIT, command.split(" "));
    }

    private Slipway.Outcome cli(String user, String command) {
        Slipway.Outcome done = attempt(user, command);
        assertThat(done.exitCode()).as(command + "\n" + done.out() + done.err()).isZero();
        return done;
    }
}
