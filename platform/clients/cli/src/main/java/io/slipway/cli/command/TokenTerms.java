package io.slipway.cli.command;

import io.slipway.client.JoinToken;
import io.slipway.client.ReusableToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for what a reusable join token fixes, in the commands of nodes and of the installer. */
public final class TokenTerms {
    /** The value of {@code --uses} for any number of agents. */
    public static final String UNLIMITED = "unlimited";

    @Option(names = "--pool", paramLabel = "POOL", description = "Pool of the machines. Default: none.")
    private @Nullable String pool;

    @Option(
            names = "--attribute",
            paramLabel = "NAME:VALUE",
            description = "Attribute of the machines, such as zone:a. Can be repeated.")
    private List<String> attributes = new ArrayList<>();

    @Option(names = "--public", description = "The machines are public agents.")
    private boolean isPublic;

    @Option(
            names = "--forget-after",
            paramLabel = "SPAN",
            description = "Remove a machine without volumes when it has been unreachable for so long. Default: 15m.")
    private @Nullable String forgetAfter;

    /** Whether any of them is given. */
    public boolean areGiven() {
        return pool != null || !attributes.isEmpty() || isPublic || forgetAfter != null;
    }

    /** @throws CommandException if the number or an attribute is malformed */
    public ReusableToken request(String uses, String expires) {
        ReusableToken token =
                ReusableToken.expiring(expires).withAttributes(attributes()).withPublic(isPublic);
        if (uses.matches("[1-9][0-9]{0,8}")) {
            token = token.withUses(Integer.parseInt(uses));
        } else if (!uses.equals(UNLIMITED)) {
            throw CommandException.usage("--uses " + uses + ": expected a number from 1, or " + UNLIMITED);
        }
        token = pool == null ? token : token.withPool(pool);
        return forgetAfter == null ? token : token.withForgetAfter(forgetAfter);
    }

    private Map<String, String> attributes() {
        Map<String, String> all = new TreeMap<>();
        for (String attribute : attributes) {
            String[] parts = attribute.split(":", 2);
            if (parts.length < 2) {
                throw CommandException.usage("--attribute " + attribute + ": expected NAME:VALUE, such as zone:a");
            }
            if (all.put(parts[0], parts[1]) != null) {
                throw CommandException.usage("--attribute " + parts[0] + " is given twice; give it once");
            }
        }
        return all;
    }

    /** For whom and how long a reusable token is valid, to follow the word "valid". */
    public static String validity(JoinToken token) {
        return "for " + token.uses().map(uses -> "up to " + uses).orElse("any number of") + " machines "
                + (token.neverExpires() ? "until it is revoked" : "until " + token.expires());
    }
}
