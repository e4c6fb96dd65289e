package io.slipway.universe.edge.tls;

import io.slipway.client.ClientException;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificates of the secret store as files. A value that is not valid now never replaces one that
 * is. For one thread at a time.
 */
public final class Certificates {
    /** Where they are, below the path of this app. */
    public static final String FOLDER = "certificates";

    /** Has the last good value of each secret whose own is refused, because the store forgets earlier versions. */
    private static final String KEPT = "kept/" + FOLDER;

    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);
    private static final String TRIAL = "frontend trial\n  timeout client 1s\n  bind unix@trial.sock ssl crt %s\n";

    private final HaProxy haproxy;
    private final Map<String, Accepted> valid = new TreeMap<>();
    private final Map<String, String> refused = new TreeMap<>();

    /** The value of each secret for which no earlier one was good, so that those are read only once. */
    private final Map<String, String> searched = new HashMap<>();

    private record Accepted(Certificate certificate, String pem) {}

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

    /**
     * Takes what {@link #read} has returned.
     *
     * @param secrets only asked if a value is refused and this instance has had no good one
     */
    public void update(Map<String, String> texts, SecretFolder secrets, Instant now)
            throws IOException, InterruptedException {
        valid.keySet().retainAll(texts.keySet());
        searched.keySet().retainAll(texts.keySet());
        refused.clear();
        for (Map.Entry<String, String> secret : texts.entrySet()) {
            take(secret.getKey(), secret.getValue(), secrets, now);
        }
        Set<String> files = all(now).stream().map(Certificate::file).collect(Collectors.toSet());
        try (DirectoryStream<Path> present = Files.newDirectoryStream(haproxy.folder(), "*.pem")) {
            for (Path file : present) {
                if (!files.contains(file.getFileName().toString())) {
                    Files.delete(file);
                }
            }
        }
    }

    private void take(String name, String text, SecretFolder secrets, Instant now) throws InterruptedException {
        Optional<Accepted> next = Optional.empty();
        try {
            Accepted accepted = accept(name, text);
            if (accepted.certificate().isCurrent(now)) {
                valid.put(name, accepted);
                return;
            }
            next = Optional.of(accepted);
            refused.put(
                    name,
                    "it is only valid from " + accepted.certificate().begins() + " until "
                            + accepted.certificate().expires());
        } catch (CertificateException | IOException e) {
            refused.put(name, String.valueOf(e.getMessage()).replaceFirst("^.*'bind unix@trial.sock'[^:]*: ", ""));
        }
        if (!hasCurrent(name, now) && !text.equals(searched.get(name))) {
            recover(name, text, secrets, now);
        }
        if (next.isPresent() && !hasCurrent(name, now)) {
            valid.put(name, next.get());
            refused.remove(name);
        }
    }

    private boolean hasCurrent(String name, Instant now) {
        return valid.containsKey(name) && valid.get(name).certificate().isCurrent(now);
    }

    private void recover(String name, String text, SecretFolder secrets, Instant now) throws InterruptedException {
        try {
            if (!takeFirstGood(name, secrets.find(KEPT + "/" + name).stream().toList(), now)
                    && !takeFirstGood(name, secrets.earlier(FOLDER + "/" + name), now)) {
                searched.put(name, text);
            }
        } catch (ClientException e) { // the other hosts must not wait for this one
            LOG.warn("cannot read the earlier values of {}/{}: {}", FOLDER, name, e.getMessage());
        }
    }

    private boolean takeFirstGood(String name, List<String> texts, Instant now) throws InterruptedException {
        for (String text : texts) {
            try {
                Accepted earlier = accept(name, text);
                if (earlier.certificate().isCurrent(now)) {
                    valid.put(name, earlier);
                    return true;
                }
            } catch (CertificateException | IOException e) {
                LOG.debug("an earlier value of {} is not valid either", name, e);
            }
        }
        return false;
    }

    private Accepted accept(String name, String text) throws CertificateException, IOException, InterruptedException {
        String pem = text.replace("\uFEFF", "")
                        .replace("\r", "")
                        .replace("----------", "-----\n-----")
                        .strip() + "\n";
        Accepted accepted = new Accepted(Certificate.of(name, pem), pem);
        if (!accepted.equals(valid.get(name))) {
            Files.writeString(haproxy.folder().resolve(accepted.certificate().file()), pem);
            haproxy.check(TRIAL.formatted(accepted.certificate().file()));
        }
        return accepted;
    }

    /** Stores the good values of refused secrets for the next instance, and removes those that are no longer needed. */
    public void keep(SecretFolder secrets) {
        for (String name : secrets.list(KEPT)) {
            if (!refused.containsKey(name)) {
                secrets.remove(KEPT + "/" + name);
            }
        }
        valid.forEach((name, good) -> {
            String path = KEPT + "/" + name;
            if (refused.containsKey(name) && secrets.find(path).isEmpty()) {
                secrets.put(path, good.pem());
                Optional<String> unused = secrets.find(path); // so that it is among the last answers
            }
        });
    }

    /** Of several for one name HAProxy takes the first, so that is the one that is valid now and lasts longest. */
    public List<Certificate> all(Instant now) {
        return valid.values().stream()
                .map(Accepted::certificate)
                .sorted(Comparator.comparing((Certificate one) -> one.isCurrent(now))
                        .thenComparing(Certificate::expires)
                        .reversed())
                .toList();
    }

    /** One sentence for each that is refused or has expired. */
    public List<String> problems(Instant now) {
        List<String> problems = new ArrayList<>();
        refused.forEach((name, reason) -> problems.add("the secret " + FOLDER + "/" + name + " is not used"
                + (valid.containsKey(name) ? ", and its earlier value stays: " : ": ") + reason));
        all(now).stream()
                .filter(one -> now.isAfter(one.expires()))
                .forEach(one -> problems.add("the certificate " + one.secret() + " has expired at " + one.expires()));
        return problems;
    }
}
