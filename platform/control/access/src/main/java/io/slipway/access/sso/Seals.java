package io.slipway.access.sso;

import io.slipway.access.users.Provider;
import io.slipway.runtime.files.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs texts that clients carry from one request to the next, so that no master has to remember them. Pure. */
public record Seals(Provider provider) {
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private static final String HMAC = "HmacSHA256";

    /** @param purpose must be named again to open it; not contained in the result */
    public String seal(String purpose, String text, Instant expires) {
        String content = BASE64.encodeToString(bytes(text)) + "." + expires.getEpochSecond();
        return content + "." + derive(purpose, content);
    }

    /** Empty if it was changed, is for another purpose, or has expired. */
    public Optional<String> open(String purpose, String sealed, Instant now) {
        String[] parts = sealed.split("\\.", -1);
        boolean valid = parts.length == 3
                && MessageDigest.isEqual(bytes(parts[2]), bytes(derive(purpose, parts[0] + "." + parts[1])))
                && now.getEpochSecond() < Long.parseLong(parts[1]);
        return valid
                ? Optional.of(new String(Base64.getUrlDecoder().decode(parts[0]), StandardCharsets.UTF_8))
                : Optional.empty();
    }

    /** A value of 43 characters that only masters can compute. */
    String derive(String purpose, String text) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(bytes(provider.key()), HMAC));
            mac.update(Sha256.bytes(purpose));
            return BASE64.encodeToString(mac.doFinal(bytes(text)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + HMAC, e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
