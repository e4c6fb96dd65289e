package io.slipway.runtime.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/** Readable numbers, sizes and times. Pure. */
public final class Format {
    private Format() {}

    /** {@code 1 task}, {@code 2 tasks}. */
    public static String count(long number, String one) {
        return String.format(Locale.ROOT, "%,d %s%s", number, one, number == 1 ? "" : "s");
    }

    /**
     * With thousands separators: {@code 1,000}. Loading the formatter is a tenth of a short command, so it is avoided.
     */
    public static String number(long number) {
        return number > -1000 && number < 1000 ? Long.toString(number) : String.format(Locale.ROOT, "%,d", number);
    }

    /** With at most one decimal; two for values below 0.1, so that they do not look like 0. */
    public static String decimal(double number) {
        if (!Double.isFinite(number)) {
            return Double.toString(number);
        }
        int decimals = number == Math.rint(number) ? 0 : Math.abs(number) < 0.1 ? 2 : 1;
        return BigDecimal.valueOf(number)
                .setScale(decimals, RoundingMode.HALF_UP)
                .toPlainString();
    }

    /** Memory given in MiB. */
    public static String mebibytes(double mebibytes) {
        return mebibytes < 1024 ? decimal(mebibytes) + " MiB" : decimal(mebibytes / 1024) + " GiB";
    }

    /** An amount of {@code cpus}, {@code mem}, {@code disk} (MiB) or {@code gpus}. */
    public static String amount(String resource, double amount) {
        return resource.equals("mem") || resource.equals("disk") ? mebibytes(amount) : decimal(amount);
    }

    /** {@code 12 s}, {@code 3 min}, {@code 2 h 5 min}, {@code 3 d}. */
    public static String duration(Duration duration) {
        long seconds = Math.max(0, duration.toSeconds());
        if (seconds < 120) {
            return seconds + " s";
        }
        long minutes = seconds / 60;
        if (minutes < 120) {
            return minutes + " min";
        }
        long hours = minutes / 60;
        if (hours < 48) {
            return hours + " h" + (minutes % 60 == 0 ? "" : " " + minutes % 60 + " min");
        }
        return hours / 24 + " d";
    }

    /** Seconds with one decimal: {@code 12.3 s}. */
    public static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1000.0);
    }

    /** The time since an ISO-8601 timestamp; empty for an empty one. */
    public static String since(String timestamp, Instant now) {
        if (timestamp.isEmpty()) {
            return "";
        }
        try {
            return duration(Duration.between(Instant.parse(timestamp), now));
        } catch (DateTimeException e) {
            return timestamp;
        }
    }
}
