package io.slipway.cli.bundle;

import io.slipway.artifacts.image.CredentialHelper;
import io.slipway.artifacts.image.ImageDownload;
import io.slipway.artifacts.image.ImageName;
import io.slipway.artifacts.image.RegistryLogin;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.runtime.files.UserHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How the container images of a bundle are downloaded.
 *
 * @param platform such as {@code linux/amd64}
 * @param config the file with logins for registries; it need not exist
 */
record BundleImages(String platform, Path config) {
    /** @param config null for the user's own */
    static BundleImages of(String platform, @Nullable Path config) {
        if (!platform.matches("[a-z-]+/[a-z0-9]+(/v[0-9]+)?")) {
            throw CommandException.usage("--platform '" + platform + "': expected such as linux/amd64 or linux/arm64.");
        }
        if (config != null && !Files.isRegularFile(config)) {
            throw CommandException.usage("--docker-config '" + config + "': there is no such file.");
        }
        return new BundleImages(
                platform,
                config == null ? UserHome.of(System.getenv()).folder().resolve(".docker/config.json") : config);
    }

    ImageDownload.Order order(ImageName image, Context context) {
        try {
            RegistryLogin login =
                    Files.exists(config) ? login(image.registry(), context).orElse(null) : null;
            return new ImageDownload.Order(image, platform, login);
        } catch (IOException e) {
            throw new CommandException("cannot read " + config + ": " + e + ".");
        } catch (IllegalArgumentException e) {
            throw new CommandException(e.getMessage() + ".");
        }
    }

    private Optional<RegistryLogin> login(String registry, Context context) throws IOException {
        byte[] content = Files.readAllBytes(config);
        Optional<CredentialHelper> helper = CredentialHelper.find(content, registry, config.toString());
        if (helper.isPresent()) {
            try {
                return Optional.of(helper.get().ask(context.environment().getOrDefault("PATH", "")));
            } catch (IOException e) {
                context.terminal()
                        .note("slipway: warning: " + e.getMessage() + ". Trying " + registry + " without it.");
            }
        }
        return RegistryLogin.find(content, registry, config.toString());
    }
}
