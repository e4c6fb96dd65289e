package io.slipway.pipeline.delivery;

import groovy.lang.Closure;
import groovy.lang.GString;
import groovy.lang.MissingMethodException;
import groovy.lang.Script;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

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
        return build().environment();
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
        return Library.script(step, build()).invokeMethod("call", arguments);
    }

    /** Converts templates to plain text, as Jenkins does. */
    static Object plain(Object value) {
        return value instanceof GString text ? text.toString() : value;
    }

    /** A file of the workspace, which the build's shell has. */
    public String readFile(String file) {
        return build().sh("cat " + file).out();
    }

    /** Asks a person, whose answer is the exit code of the script {@code input MESSAGE}. */
    public void input(Map<String, Object> options) {
        if (build().sh("input " + options.get("message")).status() != 0) {
            throw new BuildFailure("rejected");
        }
    }
}
