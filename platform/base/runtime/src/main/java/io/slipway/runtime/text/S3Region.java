package io.slipway.runtime.text;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The region for which requests to an S3 endpoint are signed. Amazon refuses any other than the endpoint's own. */
public final class S3Region {
    private static final String DEFAULT = "us-east-1";
    private static final Pattern AMAZON = Pattern.compile("https?://(?:[^/:]+\\.)?s3(?:-fips)?(?:\\.dualstack)?[.-]"
            + "([a-z]{2}(?:-[a-z]+)+-[0-9]+)(?:\\.vpce)?\\.amazonaws\\.com(?:\\.cn)?(?:[:/].*)?");

    private S3Region() {}

    /**
     * The given region, or else the one in an endpoint of Amazon, or else the default.
     *
     * @param given counts as missing if it is empty or the default, which the definitions of packages fill in
     */
    public static String of(String endpoint, String given) {
        if (!given.isEmpty() && !given.equals(DEFAULT)) {
            return given;
        }
        Matcher amazon = AMAZON.matcher(endpoint.toLowerCase(Locale.ROOT));
        return amazon.matches() ? amazon.group(1) : DEFAULT;
    }
}
