package io.slipway.compose.template;

import io.slipway.client.json.Json;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A variable such as {@code SERVICE_PASSWORD_64_DB}, whose name says what value is generated for it. Pure.
 *
 * @param length in characters; for {@code REALBASE64} in bytes
 */
public record GeneratedSecret(String kind, int length) {
    /** The variable whose value signs the tokens of Supabase. */
    public static final String SIGNING_KEY = "SERVICE_PASSWORD_JWT";

    private static final Pattern NAME =
            Pattern.compile("SERVICE_(PASSWORD|PASSWORDWITHSYMBOLS|BASE64|REALBASE64|HEX|USER|LOWERCASEUSER"
                    + "|SUPABASEANON|SUPABASESERVICE)(?:_(32|64|128))?_\\w+");
    private static final String LOWER = "abcdefghijklmnopqrstuvwxyz";
    private static final List<String> USUAL = List.of(LOWER, LOWER.toUpperCase(Locale.ROOT), "0123456789");

    /** These need no escaping in a URL or a shell. */
    private static final String SYMBOLS = "-_.";

    private static final Duration TOKEN_LIFE = Duration.ofDays(36_500);

    /** Empty for any other variable. */
    public static Optional<GeneratedSecret> of(String variable) {
        Matcher parts = NAME.matcher(variable);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String usual = parts.group(1).endsWith("USER") ? "16" : "32";
        return Optional.of(new GeneratedSecret(
                parts.group(1), Integer.parseInt(Objects.requireNonNullElse(parts.group(2), usual))));
    }

    /** Whether it is a {@link #token}, and no {@link #random} text. */
    public boolean isToken() {
        return kind.startsWith("SUPABASE");
    }

    /** A new value. */
    public String random(RandomGenerator random) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return switch (kind) {
            case "REALBASE64" -> Base64.getEncoder().encodeToString(bytes);
            case "HEX" -> HexFormat.of().formatHex(bytes, 0, length / 2);
            case "USER", "LOWERCASEUSER" -> text(random, List.of(LOWER));
            case "PASSWORDWITHSYMBOLS" ->
                text(random, Stream.concat(USUAL.stream(), Stream.of(SYMBOLS)).toList());
            default -> text(random, USUAL);
        };
    }

    /** Begins with one character of each class, as the rules of some programs for passwords demand. */
    private String text(RandomGenerator random, List<String> classes) {
        return IntStream.range(0, length)
                .mapToObj(i -> i < classes.size() ? classes.get(i) : String.join("", classes))
                .map(from -> String.valueOf(from.charAt(random.nextInt(from.length()))))
                .collect(Collectors.joining());
    }

    /**
     * A JSON Web Token for a role of Supabase.
     *
     * @param key the value of {@link #SIGNING_KEY}
     */
    public String token(String key, Instant now) {
        Json claims = Json.object()
                .with("iss", "supabase")
                .with("iat", now.getEpochSecond())
                .with("exp", now.plus(TOKEN_LIFE).getEpochSecond())
                .with("role", kind.endsWith("ANON") ? "anon" : "service_role");
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String signed = Stream.of(Json.object().with("typ", "JWT").with("alg", "HS256"), claims)
                .map(part -> base64.encodeToString(part.toString().getBytes(StandardCharsets.UTF_8)))
                .collect(Collectors.joining("."));
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
            return signed + "." + base64.encodeToString(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }
}
