package io.slipway.compose.template;

import io.slipway.compose.file.Interpolation;
import io.slipway.compose.file.LongSyntax;
import io.slipway.compose.group.PlainPasswords;
import io.slipway.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A variable of a template. Pure.
 *
 * @param usual the first default that the template gives it, as written; empty without one
 * @param required whether the template refuses to do without a value
 * @param needsValue whether the template uses it somewhere without a default
 * @param derived whether a service sets it from a generated variable, which Coolify then does for the whole file
 */
public record Variable(String name, String usual, boolean required, boolean needsValue, boolean derived, Yaml at) {
    private static final String SERVICE_NAME = "SERVICE_NAME_";

    /** All of them, in the order of their first use. */
    public static List<Variable> of(Template template) {
        boolean ofCoolify = template.header("(?:category|logo)").isPresent();
        Map<String, Variable> all = new LinkedHashMap<>();
        Yaml document = template.document();
        Stream<Yaml> passed = Stream.concat(
                document.get("services").fields().values().stream()
                        .flatMap(service -> environment(service).entrySet().stream())
                        .filter(one -> one.getValue().isNull())
                        .map(one -> one.getValue().withText(one.getKey())),
                Stream.of("secrets", "configs")
                        .flatMap(section -> document.get(section).fields().values().stream())
                        .map(one -> one.get("environment"))
                        .filter(Yaml::isScalar));
        Yaml _ = document.mapScalars(scalar -> {
            Interpolation.references(scalar)
                    .forEach(use -> all.merge(use.name(), of(use, scalar, ofCoolify), Variable::and));
            return scalar;
        });
        passed.forEach(name -> all.putIfAbsent(name.text(), new Variable(name.text(), "", false, false, false, name)));
        all.remove("COMPOSE_PROJECT_NAME");
        document.get("services")
                .fields()
                .values()
                .forEach(service -> environment(service)
                        .forEach((name, value) -> all.computeIfPresent(name, (_, known) -> known.derivedFrom(value))));
        return List.copyOf(all.values());
    }

    /** For Coolify the word after {@code ?} is a default. For Compose, and in some templates, it is a message. */
    private static Variable of(Interpolation.Reference use, Yaml at, boolean ofCoolify) {
        boolean asks = use.operator().equals("?");
        boolean isMessage = !ofCoolify
                || use.word().matches("(?s)Set .*|.*required.*")
                || (PlainPasswords.isForPassword(use.name(), use.word())
                        && !use.word().contains("$"));
        boolean isDefault = use.operator().equals("-") || (asks && !isMessage);
        return new Variable(
                use.name(),
                isDefault ? use.word() : "",
                asks,
                asks || use.operator().isEmpty(),
                false,
                at);
    }

    private Variable derivedFrom(Yaml value) {
        List<String> used = Interpolation.references(value).stream()
                .map(Interpolation.Reference::name)
                .toList();
        return isOption()
                        && usual.isEmpty()
                        && !used.contains(name)
                        && used.stream().anyMatch(one -> GeneratedSecret.of(one).isPresent() || Address.isOne(one))
                ? new Variable(name, value.text(), false, needsValue, true, at)
                : this;
    }

    private Variable and(Variable later) {
        return new Variable(
                name,
                usual.isEmpty() ? later.usual : usual,
                required || later.required,
                needsValue || later.needsValue,
                false,
                at);
    }

    /** The variables that a service sets, in either notation. Those without a value are null. */
    static Map<String, Yaml> environment(Yaml service) {
        return LongSyntax.pairs(service.get("environment")).fields();
    }

    /** Whether the user chooses its value. */
    public boolean isOption() {
        return !derived
                && !isGenerated()
                && !Address.isOne(name)
                && !name.startsWith(SERVICE_NAME)
                && !name.equals(TemplateTranslation.INSTALLATION);
    }

    /** Whether its value is a {@link GeneratedSecret}. */
    public boolean isGenerated() {
        return GeneratedSecret.of(name).isPresent();
    }

    /** Whether its value does not belong into a definition. */
    public boolean isPassword() {
        return PlainPasswords.isForPassword(name, usual);
    }

    /** Whether an installation has to set it. */
    public boolean mustBeSet() {
        return isOption() && required && usual.isEmpty();
    }

    /** The variable that has the name of a service. */
    static String forService(String service) {
        return SERVICE_NAME + service.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
    }
}
