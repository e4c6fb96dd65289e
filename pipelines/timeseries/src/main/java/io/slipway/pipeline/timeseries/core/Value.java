package io.slipway.pipeline.timeseries.core;

import java.math.BigDecimal;

/**
 * The number of a point: a whole number, or a real one if it has a fraction or does not fit a {@code long}. Each number
 * has only one representation, so equal numbers are equal values.
 */
public sealed interface Value {
    /** This number as a double. Whole numbers above 2^53 are rounded. */
    double asDouble();

    /** The exact number, which must be finite. */
    BigDecimal asDecimal();

    /** The exact number as text, or {@code NaN}, {@code +Inf} or {@code -Inf}. */
    default String text() {
        double number = asDouble();
        if (Double.isFinite(number)) {
            return asDecimal().toString();
        }
        return Double.isNaN(number) ? "NaN" : number > 0 ? "+Inf" : "-Inf";
    }

    /** A whole number. */
    static Value of(long number) {
        return new Whole(number);
    }

    /**
     * A number that may have a fraction.
     *
     * @throws IllegalArgumentException if it is not finite
     */
    static Value of(double number) {
        if (!Double.isFinite(number)) {
            throw new IllegalArgumentException("value is " + number + ", expected a finite number");
        }
        return ofAny(number);
    }

    /** A number that may also be infinite or NaN, as in Prometheus and OpenTelemetry. All NaNs become the same. */
    static Value ofAny(double number) {
        if (number == Math.rint(number) && Math.abs(number) < 0x1p63) {
            return new Whole((long) number);
        }
        return new Real(Double.isNaN(number) ? Double.NaN : number);
    }

    /** The result of a calculation. JSON has no infinity: a sum that overflows becomes the largest double. */
    static Value finite(double number) {
        return of(Double.isInfinite(number) ? Math.copySign(Double.MAX_VALUE, number) : number);
    }

    /** Converts the result of {@link #asDecimal} back. */
    static Value of(BigDecimal number) {
        if (number.scale() <= 0 && number.precision() - number.scale() <= 18) {
            return new Whole(number.longValueExact());
        }
        return number.scale() == 0 && number.unscaledValue().bitLength() < Long.SIZE
                ? new Whole(number.longValueExact())
                : of(number.doubleValue());
    }

    /** A whole number. */
    record Whole(long number) implements Value {
        @Override
        public double asDouble() {
            return number;
        }

        @Override
        public BigDecimal asDecimal() {
            return BigDecimal.valueOf(number);
        }

        @Override
        public String toString() {
            return Long.toString(number);
        }
    }

    /** A number that a {@code long} cannot represent. */
    record Real(double number) implements Value {
        @Override
        public double asDouble() {
            return number;
        }

        @Override
        public BigDecimal asDecimal() {
            return BigDecimal.valueOf(number);
        }

        @Override
        public String toString() {
            return Double.toString(number);
        }
    }
}
