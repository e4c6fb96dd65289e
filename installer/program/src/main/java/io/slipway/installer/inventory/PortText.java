package io.slipway.installer.inventory;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Ports as users write them: {@code 8443}, {@code 3478/udp} or {@code 9000-9010}. Pure. */
public final class PortText {
    private static final Pattern PORTS = Pattern.compile("([1-9][0-9]{0,4})(?:-([1-9][0-9]{0,4}))?(?:/tcp|/udp)?");
    private static final int PORT_MAX = 65_535;

    private PortText() {}

    /** Whether it names a port, or a range of several. */
    public static boolean isValid(String text) {
        Matcher found = PORTS.matcher(text);
        if (!found.matches()) {
            return false;
        }
        int first = Integer.parseInt(found.group(1));
        int last = found.group(2) == null ? first : Integer.parseInt(found.group(2));
        return last <= PORT_MAX && (found.group(2) == null || first < last);
    }
}
