package io.slipway.cli.deploy;

import io.slipway.definitions.file.ReleaseField;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Accepts only the names of strategies. */
final class StrategyConverter implements ITypeConverter<String> {

    private static final List<String> ALL = List.of(ReleaseField.ROLLING, "blue-green", "canary");

    @Override
    public String convert(String name) {
        if (!ALL.contains(name)) {
            throw new TypeConversionException("'" + name + "' is not a strategy; expected " + String.join(", ", ALL));
        }
        return name;
    }
}
