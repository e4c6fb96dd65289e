package io.slipway.runtime.text;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns any text into labels of DNS names, as Mesos-DNS does. Different texts can give the same label. */
public final class DnsLabels {
    /** The maximum length of a label. */
    public static final int MAX = 63;

    /** The length to which the name of a task is cut if its label has no space left for a suffix. */
    public static final int SHORT = 40;

    private DnsLabels() {}

    /** One label by RFC 1123; empty if the text has no letter or digit. */
    public static String label(String text, int max) {
        StringBuilder label = new StringBuilder();
        for (int i = 0; i < text.length() && label.length() < max; i++) {
            char c = text.charAt(i);
            if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) {
                label.append(c);
            } else if (c >= 'A' && c <= 'Z') {
                label.append(Character.toLowerCase(c));
            } else if ((c == '.' || c == '_' || c == '-') && !label.isEmpty()) {
                label.append('-');
            }
        }
        while (!label.isEmpty() && label.charAt(label.length() - 1) == '-') {
            label.setLength(label.length() - 1);
        }
        return label.toString();
    }

    /** A label for each part between the dots of the text. */
    public static String dotted(String text) {
        return Stream.of(text.split("\\.", -1))
                .map(part -> label(part, MAX))
                .filter(label -> !label.isEmpty())
                .collect(Collectors.joining("."));
    }
}
