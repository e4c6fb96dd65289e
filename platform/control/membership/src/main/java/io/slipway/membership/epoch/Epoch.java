package io.slipway.membership.epoch;

import io.slipway.http.BearerToken;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The time between two restores of a cluster, as masters tell it to each other, to agents and to the backup location.
 * It is signed with a key from the log, so anybody can pass it on, and only the holder of a backup can make one.
 *
 * @param lineage the same in a cluster and its restores; a trial copy has another, and is never compared with them
 * @param number 0 until the first restore
 * @param began identifies the restore, and decides between two that did not know of each other
 * @param masters their front doors
 */
public record Epoch(String lineage, long number, Instant began, List<String> masters, String signature) {
    /** The header that carries it. */
    public static final String HEADER = "X-Slipway-Epoch";

    private static final Pattern TEXT =
            Pattern.compile("([0-9a-f]{16}) (\\d{1,15}) (\\d{1,15}) ([!-~]*) ([0-9a-f]{64})");

    /** Reads {@link #text}; empty for anything else. The signature is not checked. */
    public static Optional<Epoch> parse(String text) {
        Matcher parts = TEXT.matcher(text.strip());
        return parts.matches()
                ? Optional.of(new Epoch(
                        parts.group(1),
                        Long.parseLong(parts.group(2)),
                        Instant.ofEpochMilli(Long.parseLong(parts.group(3))),
                        List.of(parts.group(4).split(";")),
                        parts.group(5)))
                : Optional.empty();
    }

    /** One line, for headers and files. */
    public String text() {
        return content() + " " + signature;
    }

    /** Whether this is a later restore of the same cluster. */
    public boolean replaces(Epoch other) {
        return lineage.equals(other.lineage)
                && !began.equals(other.began)
                && (number == other.number ? began.isAfter(other.began) : number > other.number);
    }

    /** What a master says that this epoch has replaced. */
    public String explanation() {
        return "this master no longer serves, because its cluster was restored from a backup (epoch " + number
                + "). The masters are now " + String.join(", ", masters) + "; name them in 'slipway cluster add'";
    }

    private String content() {
        return lineage + " " + number + " " + began.toEpochMilli() + " " + String.join(";", masters);
    }

    Epoch signed(String key) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
            byte[] code = mac.doFinal(content().getBytes(StandardCharsets.UTF_8));
            return new Epoch(lineage, number, began, masters, HexFormat.of().formatHex(code));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has HMAC-SHA256", e);
        }
    }

    boolean isSignedWith(String key) {
        return new BearerToken(signed(key).signature).isSameAs(signature);
    }
}
