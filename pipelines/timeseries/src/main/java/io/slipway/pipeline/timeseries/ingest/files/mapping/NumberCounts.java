package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.pipeline.timeseries.model.Value;
import java.util.Set;
import java.util.TreeSet;

/** How many texts of a column are numbers, and how they are written. Not thread-safe. */
final class NumberCounts {
    private static final int MAX_UNITS = 10;

    /** Numbers without a unit, or with a sign such as $ or %. */
    long numbers;

    /** Numbers with a word behind them, which may be a unit. */
    long withWords;

    /** Numbers with leading zeros. */
    long codes;

    /** Numbers that can only have a decimal point, and only a decimal comma. */
    long points;

    long commas;

    boolean hasFraction;

    /** Whether a number has a comma, or a sign between its thousands. */
    boolean hasGroups;

    double max = Double.NEGATIVE_INFINITY;

    /** Whether each number is the one before plus 1. */
    boolean countsUp = true;

    /** A number that can be read with either decimal sign, with a comma if there is one; else empty. */
    String ambiguous = "";

    final Set<String> units = new TreeSet<>();

    void add(String cell) {
        String unit = Numbers.unit(cell);
        String text = Numbers.without(unit, cell);
        if (text.length() > 1 && text.charAt(0) == '0' && text.chars().allMatch(Character::isDigit)) {
            codes++;
            return;
        }
        boolean comma = text.indexOf(',') >= 0;
        boolean marked = comma || text.indexOf('.') >= 0;
        Value withPoint = Numbers.POINT.parse(text);
        Value withComma = marked ? Numbers.COMMA.parse(text) : null;
        Value value = withPoint == null ? withComma : withPoint;
        if (value == null) {
            return;
        }
        if (!unit.isEmpty() && units.size() < MAX_UNITS) {
            units.add(unit);
        }
        if (unit.isEmpty() || Numbers.isSign(unit)) {
            numbers++;
        } else {
            withWords++;
        }
        countsUp &= numbers == 1 || value.asDouble() == max + 1;
        max = Math.max(max, value.asDouble());
        hasFraction |= value.asDouble() != Math.rint(value.asDouble());
        hasGroups |= text.chars().anyMatch(c -> ", '\u00A0\u202F\u2019".indexOf(c) >= 0);
        if (withPoint != null && withComma != null) {
            ambiguous = ambiguous.indexOf(',') < 0 ? text : ambiguous;
        } else if (marked) {
            points += withPoint == null ? 0 : 1;
            commas += withComma == null ? 0 : 1;
        }
    }
}
