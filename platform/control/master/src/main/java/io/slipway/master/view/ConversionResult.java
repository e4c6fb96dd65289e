package io.slipway.master.view;

/**
 * What became of an operator's call that reserves resources or creates volumes.
 *
 * @param problem empty if it was done
 * @param conflict whether it is valid, but the resources are in use or missing
 */
public record ConversionResult(String problem, boolean conflict) {
    public static final ConversionResult DONE = new ConversionResult("", false);

    public static ConversionResult invalid(String problem) {
        return new ConversionResult(problem, false);
    }

    public static ConversionResult conflict(String problem) {
        return new ConversionResult(problem, true);
    }
}
