package io.slipway.cli.quota;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.terminal.Table;
import io.slipway.client.RoleQuota;
import io.slipway.runtime.text.Format;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses and formats amounts of resources. */
public final class Amounts {
    /** The resources that can be limited. */
    static final List<String> RESOURCES = List.of("cpus", "mem", "disk", "gpus", "cpus_revocable", "mem_revocable");

    /** Removes a limit or guarantee. */
    private static final String NONE = "none";

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}(\\.[0-9]{1,3})?");
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,3})?)([mgt])i?b?");
    private static final Map<String, BigDecimal> UNITS =
            Map.of("m", BigDecimal.ONE, "g", BigDecimal.valueOf(1024), "t", BigDecimal.valueOf(1024 * 1024));

    private Amounts() {}

    /**
     * Merges new amounts into the current ones.
     *
     * @param given by resource, as typed
     * @throws CommandException if an amount is not valid
     */
    public static Map<String, BigDecimal> merged(Map<String, BigDecimal> before, Map<String, String> given) {
        Map<String, BigDecimal> amounts = new TreeMap<>(before);
        given.forEach((resource, text) -> {
            if (!RESOURCES.contains(resource)) {
                throw CommandException.usage(
                        "'" + resource + "' is not a resource; expected one of cpus, mem, disk, gpus, such as cpus=2");
            }
            if (text.equals(NONE)) {
                amounts.remove(resource);
            } else {
                amounts.put(resource, read(resource, text));
            }
        });
        return amounts;
    }

    private static BigDecimal read(String resource, String text) {
        boolean size = resource.startsWith("mem") || resource.equals("disk");
        Matcher matcher = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (size && matcher.matches()) {
            return new BigDecimal(matcher.group(1)).multiply(UNITS.get(matcher.group(2)));
        }
        if (!size && NUMBER.matcher(text).matches()) {
            return new BigDecimal(text);
        }
        throw CommandException.usage("'" + text + "' is not a valid amount of " + resource + "; expected "
                + (size ? "a number with m, g or t, such as 16g" : "a number, such as 8") + ", or " + NONE);
    }

    /** A row for each role. */
    public static Table table(List<RoleQuota> quotas) {
        Table table = new Table("ROLE", "CPUS", "MEM", "DISK", "GPUS", "GUARANTEED");
        for (RoleQuota quota : quotas) {
            table.row(
                    quota.role(),
                    use(quota, "cpus"),
                    use(quota, "mem"),
                    use(quota, "disk"),
                    use(quota, "gpus"),
                    guaranteed(quota));
        }
        return table;
    }

    /** The use, and after a slash the limit. */
    public static String use(RoleQuota quota, String resource) {
        OptionalDouble limit = quota.limit(resource);
        OptionalDouble borrowing = quota.borrowingLimit(resource);
        String booked = use(resource, quota.used(resource), limit);
        return quota.borrowed(resource) == 0 && borrowing.equals(limit)
                ? booked
                : booked + " + " + use(resource, quota.borrowed(resource), borrowing) + " borrowed";
    }

    private static String use(String resource, double used, OptionalDouble limit) {
        return Format.amount(resource, used)
                + (limit.isPresent() ? "/" + Format.amount(resource, limit.getAsDouble()) : "");
    }

    private static String guaranteed(RoleQuota quota) {
        return RESOURCES.stream()
                .filter(resource -> quota.guarantee(resource).isPresent())
                .map(resource -> resource + " "
                        + Format.amount(resource, quota.guarantee(resource).getAsDouble()))
                .collect(Collectors.joining(", "));
    }
}
