package io.slipway.cli.diagnose;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Removes secrets from the archive. A secret is the value of a name that looks like a secret's: in a JSON field, a
 * configuration line, a variable of a command, a bearer token, or the password of a URL. Values that were found once
 * are removed everywhere, in plain text and base64. All texts are therefore read before any is written. Not
 * thread-safe.
 */
final class Redaction {
    static final String HIDDEN = "(hidden)";

    /** Shorter values would remove harmless words from logs. */
    private static final int LEARNED_MIN = 6;

    private static final String SECRET_NAME = "[\\w.-]*(?:passw|passphrase|secret|token|credential|api[_.-]?key|access"
            + "[_.-]?key|private[_.-]?key|(?<![a-z])auth(?![a-z])|authorization)[\\w.-]*";
    private static final Pattern NAME = Pattern.compile(SECRET_NAME, Pattern.CASE_INSENSITIVE);

    /** {@code name = value}, {@code name: value}, {@code "name":"value"}, {@code --name value}. */
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?<![\\w.-])(?=\"?[\\w.-]++\"?[ \\t]*[=:]|--)" // This only skips plain words quickly.
                    + "(\"?(?:--)?" + SECRET_NAME + "\"?[ \\t]*[=:][ \\t]*|--" + SECRET_NAME + "[ \\t]+)"
                    + "(\"(?:[^\"\\\\]|\\\\.)*\"|'[^']*'|(?:(?:Bearer|Basic|token=)[ \\t]*)?[^\\s,;&\"'}\\])]+)",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern BEARER =
            Pattern.compile("\\b(Bearer|Basic)[ \\t]+([A-Za-z0-9._~+/=-]{8,})", Pattern.CASE_INSENSITIVE);
    private static final Pattern USER_INFO = Pattern.compile("(://[^\\s/:@\"']+:)([^\\s/@\"']+)(@)");

    /** Package labels with encoded options. */
    private static final Set<String> ENCODED = Set.of("DCOS_PACKAGE_OPTIONS", "DCOS_PACKAGE_DEFINITION");

    /** Tables of the health report. Their keys are ids and hosts, such as {@code slipway-secrets} or {@code auth-1}. */
    private static final Set<String> TABLES = Set.of("Units", "Nodes");

    private static final Set<String> FILE_CONTENT = Set.of("content", "base64", "template", "parts");

    private final Set<String> learned = new TreeSet<>();

    /** The objects of a long list repeat their names and most of their texts, so each is examined once. */
    private final Map<String, Boolean> secretNames = new HashMap<>();

    private final Map<String, Json> texts = new HashMap<>();

    /** Whether values with this name are hidden. */
    static boolean looksSecret(String name) {
        return NAME.matcher(name).matches() || ENCODED.contains(name);
    }

    /** Adds a secret. */
    void learn(String secret) {
        if (secret.length() >= LEARNED_MIN && !secret.equals(HIDDEN)) {
            learned.add(secret);
        }
    }

    /** Adds the secrets in a text, and returns the text without them. */
    String take(String text) {
        String trimmed = text.stripLeading();
        if (trimmed.startsWith("{") || trimmed.startsWith("[")) {
            try {
                return take("", Json.parse(text)).pretty() + "\n";
            } catch (JsonException e) {
                return takeLines(text); // one object per line, or not JSON
            }
        }
        return takeLines(text);
    }

    private Json take(String name, Json json) {
        if (json.isObject()) {
            Map<String, Json> fields = new LinkedHashMap<>();
            boolean pair = isSecret(json.get("key").text(""))
                    || isSecret(json.get("name").text(""));
            json.fields().forEach((field, value) -> {
                boolean row = TABLES.contains(name) && value.isObject();
                boolean secret = (isSecret(field) && !row && !isReference(name, json, field, value))
                        || (pair && field.equals("value"));
                // Config files come in any syntax, so their passwords cannot be found.
                if (name.equals("files") && FILE_CONTENT.contains(field)) {
                    fields.put(field, Json.of(HIDDEN));
                    return;
                }
                fields.put(field, secret ? hidden(value) : take(field, value));
            });
            return Json.object(fields);
        }
        if (json.isArray()) {
            return Json.array(
                    json.items().stream().map(item -> take(name, item)).toList());
        }
        return json.text()
                .map(text -> texts.computeIfAbsent(text, _ -> Json.of(takeLines(text))))
                .orElse(json);
    }

    private boolean isSecret(String name) {
        return secretNames.computeIfAbsent(name, Redaction::looksSecret);
    }

    /** Whether a field only refers to a secret in the secret store: this is needed for troubleshooting. */
    private static boolean isReference(String variable, Json holder, String field, Json value) {
        if (field.equals("secret")) {
            return !holder.get("containerPath").isMissing()
                    || variable.equals("files")
                    || (!variable.isEmpty() && isOnlyASecret(holder));
        }
        boolean declared = field.equals("secrets")
                && value.fields().values().stream()
                        .allMatch(one -> List.copyOf(one.fields().keySet()).equals(List.of("source")));
        return value.isObject() && (declared || isOnlyASecret(value));
    }

    private static boolean isOnlyASecret(Json json) {
        return json.fields().keySet().equals(Set.of("secret"));
    }

    /** Hides all texts in a value. Numbers, flags and references are not secrets. */
    private Json hidden(Json value) {
        if (value.isObject()) {
            Map<String, Json> fields = new LinkedHashMap<>();
            value.fields().forEach((field, inner) -> fields.put(field, hidden(inner)));
            return Json.object(fields);
        }
        if (value.isArray()) {
            return Json.array(value.items().stream().map(this::hidden).toList());
        }
        return value.text()
                .map(text -> {
                    learn(text);
                    return Json.of(HIDDEN);
                })
                .orElse(value);
    }

    private String takeLines(String text) {
        String result = replace(ASSIGNMENT, text, 2);
        result = replace(BEARER, result, 2);
        return replace(USER_INFO, result, 2);
    }

    private String replace(Pattern pattern, String text, int secretGroup) {
        Matcher matcher = pattern.matcher(text);
        StringBuilder result = new StringBuilder();
        while (matcher.find()) {
            String secret = matcher.group(secretGroup);
            boolean quoted = secret.length() > 1 && (secret.charAt(0) == '"' || secret.charAt(0) == '\'');
            String bare = quoted ? secret.substring(1, secret.length() - 1) : secret;
            learn(bare.replaceFirst("(?i)^(?:Bearer|Basic|token=)[ \\t]*", ""));
            String shown = quoted ? secret.charAt(0) + HIDDEN + secret.charAt(0) : HIDDEN;
            String kept = text.substring(matcher.start(), matcher.start(secretGroup))
                    + shown
                    + text.substring(matcher.end(secretGroup), matcher.end());
            matcher.appendReplacement(result, Matcher.quoteReplacement(kept));
        }
        return matcher.appendTail(result).toString();
    }

    /** Removes all known secrets. */
    String scrub(String text) {
        List<String> needles = new ArrayList<>();
        for (String secret : learned) {
            needles.add(secret);
            needles.add(secret.replace("\\", "\\\\").replace("\"", "\\\""));
            String encoded = Base64.getEncoder()
                    .withoutPadding()
                    .encodeToString(secret.getBytes(java.nio.charset.StandardCharsets.UTF_8));
            needles.add(encoded);
        }
        needles.sort(Comparator.comparingInt(String::length).reversed());
        String result = text;
        for (String needle : occurring(needles, text)) {
            result = result.replace(needle, HIDDEN);
        }
        return result;
    }

    /** Returns the needles that occur in a text. It reads the text once, and hashes the last six characters. */
    static List<String> occurring(List<String> needles, String text) {
        Map<Integer, List<String>> byStart = needles.stream()
                .collect(Collectors.groupingBy(
                        needle -> needle.chars().limit(LEARNED_MIN).reduce(0, Redaction::rolled)));
        BitSet starts = new BitSet();
        byStart.keySet().forEach(starts::set);
        Set<String> found = new HashSet<>();
        int hash = 0;
        for (int i = 0; i < text.length(); i++) {
            hash = rolled(hash, text.charAt(i));
            if (starts.get(hash)) {
                for (String needle : byStart.getOrDefault(hash, List.of())) {
                    if (text.startsWith(needle, i + 1 - LEARNED_MIN)) {
                        found.add(needle);
                    }
                }
            }
        }
        return needles.stream().filter(found::contains).toList();
    }

    private static int rolled(int hash, int character) {
        return ((hash << 4) ^ character) & ((1 << (4 * LEARNED_MIN)) - 1);
    }
}
