package io.slipway.pipeline.timeseries.model;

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

    /** Whether it is a {@link Whole}. */
    default boolean isWhole() {
        return this instanceof Whole;
    }

    /** Whether {@link #ofAny} makes a {@link Whole} of a number. */
    static boolean isWhole(double number) {
        return number == Math.rint(number) && Math.abs(number) < 0x1p63;
    }

    /** A whole number itself, or the bits of a real one. */
    default long bits() {
        return this instanceof Whole whole ? whole.number() : Double.doubleToLongBits(asDouble());
    }

    /** Those of {@link #ofAny}. */
    static long bits(double number) {
        return isWhole(number) ? (long) number : Double.doubleToLongBits(number);
    }

    /** Converts the results of {@link #isWhole()} and {@link #bits()} back. */
    static Value ofBits(boolean whole, long bits) {
        return whole ? new Whole(bits) : new Real(Double.longBitsToDouble(bits));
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
        return ofBits(isWhole(number), bits(number));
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
