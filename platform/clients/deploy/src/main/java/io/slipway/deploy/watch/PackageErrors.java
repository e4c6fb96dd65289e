package io.slipway.deploy.watch;

import io.slipway.client.ClientException;
import io.slipway.client.InstalledPackage;
import io.slipway.client.PackageSummary;
import io.slipway.client.SlipwayClient;
import io.slipway.definitions.DeployException;
import io.slipway.runtime.words.Suggestions;
import java.util.List;
import java.util.function.Supplier;

/** Adds suggestions to errors of the package manager. */
public final class PackageErrors {
    private static final int LISTED_MAX = 30;

    private PackageErrors() {}

    /** Runs {@code call}. If a package or version does not exist, the error lists the existing ones. */
    public static <T> T explained(SlipwayClient client, String name, Supplier<T> call) {
        try {
            return call.get();
        } catch (ClientException e) {
            throw switch (e.type()) {
                case "PackageNotFound" ->
                    new DeployException("there is no package '" + name + "'."
                            + e.body()
                                    .at("data", "replacement")
                                    .text()
                                    .map(advice -> " " + advice + ".")
                                    .orElseGet(() -> packages(client, name)));
                case "VersionNotFound" ->
                    new DeployException(e.getMessage() + ". Available versions: "
                            + String.join(", ", client.packages().versions(name)) + ".");
                case "PackageNotInstalled", "UninstallNonExistentAppForPackage" ->
                    new DeployException(e.getMessage() + "." + installed(client));
                case "PackageAlreadyInstalled" ->
                    new DeployException("package '" + name + "' is already installed"
                            + e.body()
                                    .at("data", "appId")
                                    .text()
                                    .map(id -> " as " + id)
                                    .orElse("")
                            + ". Change its options with 'slipway package update', or install another one with"
                            + " --app-id.");
                default -> e;
            };
        }
    }

    private static String packages(SlipwayClient client, String name) {
        List<String> names =
                client.packages().search("").stream().map(PackageSummary::name).toList();
        return Suggestions.nearest(name, names)
                .map(near -> " Did you mean '" + near + "'?")
                .orElse(
                        names.size() > LISTED_MAX
                                ? " 'slipway package search' finds packages."
                                : " Available packages: " + String.join(", ", names) + ".");
    }

    /** The installed packages, for error messages. */
    public static String installed(SlipwayClient client) {
        List<InstalledPackage> all = client.packages().list();
        return all.isEmpty()
                ? " No packages are installed."
                : " Installed packages: "
                        + String.join(
                                ", ",
                                all.stream()
                                        .map(one -> one.name() + " as " + one.appId())
                                        .toList())
                        + ".";
    }
}
