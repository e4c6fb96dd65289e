package io.slipway.runtime.text;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.Objects;

/** Words Jackson's syntax errors for users. Jackson's own messages name its options, and may quote a password. */
final class JsonSyntaxError {
    static final String NUMBER = "not a valid number, such as 10, 0.5 or 1e3; text needs double quotes";

    private JsonSyntaxError() {}

    static TextException describe(SourceText text, JsonProcessingException error, JsonParser parser) {
        String all = text.text();
        String message = error.getOriginalMessage();
        long offset = Objects.requireNonNullElse(error.getLocation(), parser.currentLocation())
                .getCharOffset();
        int at = (int) Math.max(0, Math.min(offset, all.length() - 1));
        int found = all.codePointAt(at);
        int previous = all.substring(0, at).stripTrailing().length() - 1;
        boolean noComma = message.contains("expecting comma");
        if (message.startsWith("Unexpected end-of-input")) {
            return text.wrongAt(all.stripTrailing().length(), "the text ends too early; close each quote and bracket");
        } else if ("}]".indexOf(found) >= 0 && message.startsWith("Unexpected") && all.startsWith(",", previous)) {
            return text.wrongAt(previous, "a comma before " + Characters.name(found) + "; remove it");
        } else if (noComma && previous == at - 1 && Character.isDigit(all.charAt(previous))) {
            return text.wrongAt(at, NUMBER);
        } else if (noComma && (Character.isLetterOrDigit(found) || "\"{[".indexOf(found) >= 0)) {
            return text.wrongAt(previous, "a comma is missing after this value");
        }
        return text.wrongAt(at, cause(message, found));
    }

    private static String cause(String message, int found) {
        String name = Characters.name(found);
        if (message.matches("(?is)[\\w-]+ token '(true|false|null|none|nan|[-+]?inf.*?)'.*")) {
            return "JSON does not have this word; write true, false, null or a number";
        } else if (message.startsWith("Unrecognized token") && Character.isLetter(found)) {
            return "text without quotes; put it in double quotes";
        } else if (message.startsWith("Illegal unquoted character")) {
            return name + " within text; add the closing quote, or write \\n or \\t";
        } else if (message.contains("character escape")) {
            return "an invalid escape; write \\\\ for a backslash";
        } else if (message.contains("nesting depth")) {
            return "lists and objects are nested more than 1,000 deep; flatten them";
        } else if (message.contains("numeric value") || message.startsWith("Number") || found == '.') {
            return NUMBER;
        } else if (message.contains("exceeds the maximum")) {
            return "this name or text is too long; shorten it";
        } else if (found == '/' || found == '#') {
            return "a comment, which JSON does not have; remove it";
        } else if (found == '\'' || Characters.isTypographicQuote(found)) {
            return name + " as a quote; write a plain double quote";
        } else if (Characters.isBlank(found)) {
            return name + "; write an ordinary space";
        } else if (message.contains("expecting a colon")) {
            return "expected a colon after the name, found " + name;
        } else if (message.contains("to start field name")) {
            return "expected a name in double quotes, found " + name;
        } else if (message.contains("expecting comma")) {
            return "expected a comma or a closing bracket, found " + name;
        }
        return message.contains("close marker")
                ? name + " does not match an opening bracket; write the other kind, or remove it"
                : "expected a JSON value, found " + name + "; remove what is not JSON";
    }
}
