package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Abbreviations such as EST as fixed offsets. The JDK takes each for some region, with its summer time. Pure. */
final class ZoneAbbreviations {
    private static final Pattern WORD = Pattern.compile("[A-Za-z]+");

    private static final Map<String, List<ZoneOffset>> OFFSETS = Stream.of("""
            WET +00, WEST +01, CET +01, CEST +02, MET +01, MEST +02, EET +02, EEST +03, MSK +03, BST +01 +06, \
            IST +05:30 +01 +02, IDT +03, WAT +01, CAT +02, SAST +02, EAT +03, PKT +05, ICT +07, WIB +07, WITA +08, \
            WIT +09, HKT +08, SGT +08, JST +09, KST +09, AWST +08, ACST +09:30, ACDT +10:30, AEST +10, AEDT +11, \
            NZST +12, NZDT +13, HST -10, HDT -09, AKST -09, AKDT -08, PST -08 +08, PDT -07, MST -07, MDT -06, \
            CST -06 +08 -05, CDT -05 -04, EST -05, EDT -04, AST -04 +03, ADT -03, NST -03:30, NDT -02:30, BRT -03, \
            ART -03""".split(", "))
            .map(entry -> entry.split(" "))
            .collect(Collectors.toUnmodifiableMap(
                    parts -> parts[0],
                    parts -> Stream.of(parts).skip(1).map(ZoneOffset::of).toList()));

    private ZoneAbbreviations() {}

    /** The abbreviation in a time that the JDK has read with {@code zone}; null for UTC and for a region's name. */
    static @Nullable String in(String text, ZoneId zone) {
        List<String> words = WORD.matcher(text.toUpperCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .toList();
        if (words.isEmpty()
                || words.contains("UTC")
                || words.contains("GMT")
                || (zone.getId().contains("/") && text.contains(zone.getId()))) {
            return null;
        }
        String last = words.get(words.size() - 1);
        return words.stream()
                .filter(OFFSETS::containsKey)
                .findFirst()
                .orElse(zone.getRules().isFixedOffset() ? null : last);
    }

    /** Null if it has several meanings, or none that is known. */
    static @Nullable ZoneOffset onlyOffset(String abbreviation) {
        List<ZoneOffset> meanings = OFFSETS.getOrDefault(abbreviation, List.of());
        return meanings.size() == 1 ? meanings.get(0) : null;
    }

    /**
     * Its meaning in the zone that the user has named.
     *
     * @throws IllegalArgumentException if it has none there
     */
    static ZoneOffset offset(String abbreviation, LocalDateTime local, @Nullable ZoneId zone) {
        List<ZoneOffset> meanings = OFFSETS.getOrDefault(abbreviation, List.of());
        if (zone != null && zone.normalized() instanceof ZoneOffset fixed && meanings.isEmpty()) {
            return fixed;
        }
        if (zone != null) {
            Instant roughly = local.toInstant(ZoneOffset.UTC);
            int summer = abbreviation.endsWith("DT") ? 3600 : 0;
            ZoneOffset named = ZoneOffset.ofTotalSeconds(
                    zone.getRules().getStandardOffset(roughly).getTotalSeconds() + summer);
            for (ZoneOffset offset : Stream.concat(Stream.of(named), zone.getRules().getValidOffsets(local).stream())
                    .toList()) {
                if (meanings.contains(offset)) {
                    return offset;
                }
            }
        }
        throw new IllegalArgumentException("the time zone " + abbreviation
                + (meanings.isEmpty()
                        ? " is not known; set zone to its offset, such as +05:45"
                        : " can be one of " + meanings + "; set zone to a place or an offset with one of them"));
    }
}
