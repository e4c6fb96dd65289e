package io.slipway.universe.edge.tls;

import io.slipway.client.json.Json;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.process.Subprocess;
import io.slipway.universe.edge.Programs;
import io.slipway.universe.edge.SecretFolder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Orders certificates by DNS challenge, with the program lego. Blocks; for one thread. */
public record Lego(Settings settings, Path parent, SecretFolder secrets) {
    /** The secret with the variables of the provider. It is read for each order, so a new key needs no restart. */
    static final String SECRET = "dns";

    /** Some providers take minutes to publish a record. */
    private static final Duration LIMIT = Duration.ofMinutes(20);

    private static final Pattern VARIABLE = Pattern.compile("(?:export +)?([A-Z][A-Z0-9_]*) *= *([\"']?)(.*)\\2");
    private static final Pattern INHERITED = Pattern.compile("(?i)PATH|(https?|no)_proxy");
    private static final int SECRET_LENGTH = 12;
    private static final int SHOWN_MAX = 600;

    /**
     * @param provider lego's code for it; empty if no DNS challenge is used
     * @param domains that its key is for
     * @param resolvers asked for the zone and the record; empty for those of the agent
     * @param asksAuthorities whether it waits until all authoritative servers have the record
     * @param authority what the certificate of a private ACME server is signed by; may be empty
     */
    public record Settings(
            String provider, List<String> domains, List<String> resolvers, boolean asksAuthorities, String authority) {}

    /** Why no order can succeed; empty if one may. */
    public Optional<String> lack(Acme.Settings acme) {
        if (settings.provider().isEmpty()) {
            return Optional.of("the option tls.dns-domains needs tls.dns-provider")
                    .filter(any -> !settings.domains().isEmpty());
        }
        if (settings.domains().isEmpty()
                || acme.directory().isEmpty()
                || acme.email().isEmpty()) {
            return Optional.of(
                    "the option tls.dns-provider needs tls.dns-domains, tls.acme-directory and tls.acme-email");
        }
        return Programs.find("lego").isEmpty() ? Optional.of(Programs.missing("lego", "lego")) : Optional.empty();
    }

    /** Makes sure that the ACME server knows the account. */
    interface Registration {
        void run() throws IOException;
    }

    /** Returns the chain and the key as PEM. */
    String order(String name, Acme.Settings acme, String accountKey, Registration registration)
            throws IOException, InterruptedException {
        Optional<String> lack = lack(acme);
        if (lack.isPresent()) {
            throw new IOException(lack.get());
        }
        Map<String, String> variables = variables(secrets.find(SECRET)
                .orElseThrow(() ->
                        new IOException("edge lacks its secret '" + SECRET + "' with the key for " + settings.provider()
                                + "; 'lego dnshelp -c " + settings.provider() + "' lists the variables")));
        Path folder = Files.createTempDirectory(parent, "lego");
        try {
            Subprocess lego = Subprocess.of(
                    prepare(Programs.find("lego").orElse("lego"), name, acme, accountKey, registration, folder));
            lego.environment(
                    all -> all.keySet().removeIf(INHERITED.asMatchPredicate().negate()));
            lego.environment(all -> all.putAll(variables));
            if (!settings.authority().isEmpty()) {
                Path file = Files.writeString(folder.resolve("authority.crt"), settings.authority() + "\n");
                lego.environment(all -> all.put("LEGO_CA_CERTIFICATES", file.toString()));
            }
            Subprocess.Result result = lego.mergeErrors().timeout(LIMIT).run();
            if (!result.ok()) {
                throw new IOException("lego: " + cause(result.output().strip(), variables));
            }
            return Files.readString(folder.resolve("certificates/" + name.replace('*', '_') + ".pem"));
        } finally {
            FileTree.delete(folder);
        }
    }

    /** Writes the account into the folder, and returns the command. Both differ between lego 4 and 5. */
    List<String> prepare(
            String program, String name, Acme.Settings acme, String accountKey, Registration registration, Path folder)
            throws IOException, InterruptedException {
        // Debian's build calls its version "dev". From 5 on, only commands have this option.
        boolean four = Subprocess.of(program, "--help")
                .mergeErrors()
                .timeout(LIMIT)
                .run()
                .output()
                .contains("--accept-tos");
        Path account = folder.resolve(
                Path.of("accounts", URI.create(acme.directory()).getAuthority().replace(':', '_'), acme.email()));
        Path keys = Files.createDirectories(four ? account.resolve("keys") : account);
        Files.writeString(keys.resolve(acme.email() + ".key"), accountKey);
        if (!four) { // it replaces a key without this file, and only looks up the account of one with it
            registration.run();
            Files.writeString(
                    account.resolve("account.json"),
                    Json.object()
                            .with("id", acme.email())
                            .with("email", acme.email())
                            .toString());
        }
        List<String> command = new ArrayList<>(four ? List.of(program) : List.of(program, "--log.level=error", "run"));
        command.addAll(List.of(
                "--accept-tos",
                "--pem",
                "--path=" + folder,
                "--server=" + acme.directory(),
                "--email=" + acme.email(),
                "--dns=" + settings.provider(),
                "--domains=" + name));
        settings.resolvers().forEach(resolver -> command.add("--dns.resolvers=" + resolver));
        if (!settings.asksAuthorities()) {
            command.add(four ? "--dns.disable-cp" : "--dns.propagation.disable-ans");
        }
        if (four) {
            command.add("run");
        }
        return command;
    }

    /** Reads lines of {@code NAME=VALUE}, as in a file of the shell. */
    static Map<String, String> variables(String text) throws IOException {
        Map<String, String> variables = new HashMap<>();
        List<String> lines =
                text.replace("\uFEFF", "").lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher line = VARIABLE.matcher(lines.get(i));
            if (line.matches()) {
                variables.put(line.group(1), line.group(3));
            } else if (!lines.get(i).matches("(#.*)?")) {
                throw new IOException("line " + (i + 1) + " of edge's secret '" + SECRET + "' is not NAME=VALUE");
            }
        }
        return variables;
    }

    /** Teams read this, and providers may quote a key. */
    static String cause(String output, Map<String, String> variables) {
        String text = output.lines()
                .map(line -> line.replaceFirst("^[0-9/]{10} [0-9:]{8} ", "").strip())
                .filter(line -> !line.matches("(\\[INFO].*)?"))
                .dropWhile(line -> output.contains("Could not obtain") && !line.startsWith("Could not obtain"))
                .collect(Collectors.joining(" "));
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            boolean hidden = variable.getKey().matches(".*(KEY|SECRET|TOKEN|PASS).*")
                    || variable.getValue().length() >= SECRET_LENGTH;
            if (hidden && !variable.getValue().isEmpty()) {
                text = text.replace(variable.getValue(), "$" + variable.getKey());
            }
        }
        return text.substring(0, Math.min(text.length(), SHOWN_MAX));
    }
}
