package io.slipway.pipeline.delivery;

import groovy.lang.Closure;
import groovy.lang.GString;
import groovy.lang.MissingMethodException;
import groovy.lang.Script;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The environment of a Jenkinsfile: the steps that the sample uses, and those of the shared library. Unknown steps
 * fail, as in Jenkins. {@link Build} runs the scripts of {@code sh}.
 */
public abstract class PipelineScript extends Script {
    /** The build, set as the variable {@code build} before the script runs. */
    final Build build() {
        return (Build) getBinding().getVariable("build");
    }

    /** The declarative pipeline. */
    public void pipeline(Closure<?> body) {
        new Declarative(this).run(body);
    }

    /** Runs a shell script. The build fails if the script does. */
    public void sh(CharSequence script) {
        run(Map.of("script", script));
    }

    /** Runs a shell script with {@code returnStatus} or {@code returnStdout}. */
    public Object sh(Map<String, Object> options) {
        return run(options);
    }

    private Object run(Map<String, Object> options) {
        Build.Result result = build().sh(options.get("script").toString());
        if (Boolean.TRUE.equals(options.get("returnStatus"))) {
            return result.status();
        }
        if (result.status() != 0) {
            throw new BuildFailure("script returned exit code " + result.status());
        }
        return Boolean.TRUE.equals(options.get("returnStdout")) ? result.out() : null;
    }

    /** Fails the build. */
    public void error(CharSequence message) {
        throw new BuildFailure(message.toString());
    }

    /** Publishes test results. */
    public void junit(CharSequence pattern) {
        build().addToLog("junit " + pattern);
    }

    /** Returns credentials stored in Jenkins. */
    public String credentials(String id) {
        return "secret-" + id;
    }

    /** The environment of the build, as {@code env}. */
    public Map<String, Object> getEnv() {
        Map<String, Object> variables = new HashMap<>(build().environment());
        variables.put("NODE_NAME", build().node.get());
        return variables;
    }

    /** The parameters, as {@code params}. */
    public Map<String, Object> getParams() {
        return build().parameters();
    }

    /** Steps of the shared library: {@code vars/<name>.groovy}. */
    @Override
    public Object invokeMethod(String name, Object arguments) {
        Path step = Library.VARS.resolve(name + ".groovy");
        if (!Files.exists(step)) {
            try {
                return super.invokeMethod(name, arguments);
            } catch (MissingMethodException e) {
                throw new BuildFailure("no such step: " + name + " " + List.of((Object[]) arguments));
            }
        }
        return build().steps
                .computeIfAbsent(name, key -> Library.script(step, build()))
                .invokeMethod("call", arguments);
    }

    /** Converts templates to plain text, as Jenkins does. */
    static Object plain(Object value) {
        return value instanceof GString text ? text.toString() : value;
    }

    /** Asks a person. */
    public void input(Map<String, Object> options) {
        String message = options.get("message").toString();
        build().addToLog("input " + message);
        if (!build().person.test(options.getOrDefault("id", message).toString(), message)) {
            throw new BuildFailure("rejected");
        }
    }

    /** Writes a file into the workspace. */
    public void writeFile(Map<String, Object> options) {
        build().requireWorkspace();
        build().files.put(options.get("file").toString(), options.get("text").toString());
    }

    /** Writes to the log. */
    public void echo(CharSequence text) {
        build().addToLog(text.toString());
    }

    /** Occupies a node while the body runs. */
    public Object node(String label, Closure<?> body) {
        return build().onNode(label, body::call);
    }

    /** Runs the body; no step of this model hangs. */
    public Object timeout(Map<String, Object> limit, Closure<?> body) {
        return body.call();
    }

    /** Restores files into the workspace. */
    public void unstash(String name) {
        build().requireWorkspace();
        echo("unstash " + name);
    }

    /** Checks a repository out into the workspace. */
    public Map<String, String> checkout(String repository) {
        build().requireWorkspace();
        echo("checkout " + repository);
        return Map.of("GIT_COMMIT", "c0ffee");
    }

    /** A stage of a scripted pipeline. */
    public void stage(String name, Closure<?> body) {
        body.call();
    }

    /** Sets properties of the job. */
    public void properties(List<String> all) {
        echo("properties " + all);
    }

    /** A property of the job. */
    public String disableConcurrentBuilds() {
        return "one build at a time";
    }

    /** Runs the body with these variables, each as {@code NAME=VALUE}. */
    public Object withEnv(List<? extends CharSequence> variables, Closure<?> body) {
        Map<String, Object> before = new HashMap<>(build().environment());
        variables.stream()
                .map(one -> one.toString().split("=", 2))
                .forEach(pair -> build().environment().put(pair[0], pair[1]));
        try {
            return body.call();
        } finally {
            build().environment().clear();
            build().environment().putAll(before);
        }
    }

    /** A binding of a secret text. */
    public String string(Map<String, String> binding) {
        return binding.get("variable") + "=" + credentials(binding.get("credentialsId"));
    }

    /** Runs the body with these bindings. */
    public Object withCredentials(List<String> bindings, Closure<?> body) {
        echo("new credentials");
        return withEnv(bindings, body);
    }

    /** The build's repository, as {@code scm}. */
    public String getScm() {
        return "scm";
    }

    /** Runs each branch on a thread, and fails after all have ended if one has failed. */
    public void parallel(Map<String, Closure<?>> branches) {
        try {
            CompletableFuture.allOf(branches.values().stream()
                            .map(branch -> CompletableFuture.runAsync(branch, task -> new Thread(task).start()))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof BuildFailure failure ? failure : e;
        }
    }
}
