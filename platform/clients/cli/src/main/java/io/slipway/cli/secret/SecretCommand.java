package io.slipway.cli.secret;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "secret",
        description = "Manages secrets: passwords, tokens and keys that apps refer to by name.",
        mixinStandardHelpOptions = true,
        subcommands = {
            SecretCreate.class,
            SecretGet.class,
            SecretList.class,
            SecretShow.class,
            SecretRollback.class,
            SecretRestart.class,
            SecretDelete.class
        },
        footer = {
            "%nAn app refers to a secret by name. Its tasks get the value in an environment variable or a file:",
            "  {\"id\": \"/shop/web\", \"cmd\": \"...\",",
            "   \"secrets\": {\"db\": {\"source\": \"shop/db-password\"}},",
            "   \"env\": {\"DB_PASSWORD\": {\"secret\": \"db\"}}}"
        })
public final class SecretCommand {}
