package io.slipway.universe.spark.driver;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads amounts of memory as Spark writes them: {@code 512m}, {@code 2g}, or a number of mebibytes. */
public final class Memory {
    private static final Pattern SIZE = Pattern.compile("(\\d{1,12})\\s*([kmgt]?)(i?b)?");
    private static final Map<String, Double> MEBIBYTES =
            Map.of("k", 1.0 / 1024, "", 1.0, "m", 1.0, "g", 1024.0, "t", 1024.0 * 1024);

    private Memory() {}

    /**
     * The value in mebibytes, or {@code fallback}.
     *
     * @throws IllegalArgumentException if the value is not an amount of memory
     */
    public static int mebibytes(Map<String, String> properties, String name, String fallback) {
        String text = properties.getOrDefault(name, fallback).strip().toLowerCase(Locale.ROOT);
        Matcher size = SIZE.matcher(text);
        double amount =
                size.matches() ? Double.parseDouble(size.group(1)) * MEBIBYTES.getOrDefault(size.group(2), 0.0) : 0;
        if (amount < 1 || amount > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(
                    name + " is '" + properties.get(name) + "', expected an amount of memory such as 512m or 2g");
        }
        return (int) amount;
    }

    /**
     * The heap and what Java needs besides, in mebibytes.
     *
     * @param process {@code spark.driver} or {@code spark.executor}
     * @throws IllegalArgumentException if a setting of the overhead is invalid
     */
    public static int withOverhead(Map<String, String> properties, String process, int heap) {
        String factor = properties
                .getOrDefault(process + ".memoryOverheadFactor", "0.1")
                .strip();
        if (!factor.matches("\\d*\\.?\\d+") || Double.parseDouble(factor) == 0) {
            throw new IllegalArgumentException(
                    process + ".memoryOverheadFactor is '" + factor + "', expected a number above 0 such as 0.4");
        }
        int least = mebibytes(properties, process + ".minMemoryOverhead", "384m");
        int usual = Math.max(least, (int) (heap * Double.parseDouble(factor)));
        long overhead = mebibytes(properties, process + ".memoryOverhead", String.valueOf(usual));
        return (int) Math.min(Integer.MAX_VALUE, heap + overhead);
    }
}
