package io.slipway.universe.edge.tls;

import io.slipway.universe.edge.SecretFolder;
import io.slipway.universe.edge.haproxy.HaProxy;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The certificates of the secret store as files. A version that is not valid does not replace one that is. */
public final class Certificates {
    /** Where they are, below the path of this app. */
    public static final String FOLDER = "certificates";

    private static final String TRIAL = "frontend trial\n  timeout client 1s\n  bind unix@trial.sock ssl crt %s\n";

    private final HaProxy haproxy;
    private final Map<String, Certificate> valid = new TreeMap<>();
    private final Map<String, String> refused = new TreeMap<>();

    /** @param haproxy checks them */
    public Certificates(HaProxy haproxy) {
        this.haproxy = haproxy;
    }

    /** The texts in the store by their names. Blocks. */
    public static Map<String, String> read(SecretFolder secrets) {
        Map<String, String> texts = new TreeMap<>();
        secrets.list(FOLDER)
                .forEach(name -> secrets.find(FOLDER + "/" + name).ifPresent(text -> texts.put(name, text)));
        return texts;
    }

    /** Takes what {@link #read} has returned. */
    public void update(Map<String, String> texts) throws IOException, InterruptedException {
        valid.keySet().retainAll(texts.keySet());
        refused.clear();
        for (Map.Entry<String, String> secret : texts.entrySet()) {
            String pem =
                    secret.getValue().replace("\uFEFF", "").replace("\r", "").replace("----------", "-----\n-----")
                            + "\n";
            try {
                Certificate certificate = Certificate.of(secret.getKey(), pem);
                if (!certificate.equals(valid.get(secret.getKey()))) {
                    Files.writeString(haproxy.folder().resolve(certificate.file()), pem);
                    haproxy.check(TRIAL.formatted(certificate.file()));
                    valid.put(secret.getKey(), certificate);
                }
            } catch (CertificateException | IOException e) {
                refused.put(
                        secret.getKey(),
                        String.valueOf(e.getMessage()).replaceFirst("^.*'bind unix@trial.sock'[^:]*: ", ""));
            }
        }
        Set<String> files = all().stream().map(Certificate::file).collect(Collectors.toSet());
        try (DirectoryStream<Path> present = Files.newDirectoryStream(haproxy.folder(), "*.pem")) {
            for (Path file : present) {
                if (!files.contains(file.getFileName().toString())) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Of several for one name HAProxy takes the first, so that is the one that lasts longest. */
    public List<Certificate> all() {
        return valid.values().stream()
                .sorted(Comparator.comparing(Certificate::expires).reversed())
                .toList();
    }

    /** One sentence for each that is refused or has expired. */
    public List<String> problems(Instant now) {
        List<String> problems = new ArrayList<>();
        refused.forEach((name, reason) -> problems.add("the secret " + FOLDER + "/" + name + " is not used"
                + (valid.containsKey(name) ? ", and its earlier value stays: " : ": ") + reason));
        valid.values().stream()
                .filter(one -> now.isAfter(one.expires()))
                .forEach(one -> problems.add("the certificate " + one.secret() + " has expired at " + one.expires()));
        return problems;
    }
}
