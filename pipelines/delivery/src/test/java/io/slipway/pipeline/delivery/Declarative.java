package io.slipway.pipeline.delivery;

import groovy.lang.Closure;
import groovy.lang.GroovyObjectSupport;
import groovy.lang.MissingPropertyException;
import java.util.Map;

/** A model of declarative pipelines with what the samples use: stages run one after the other until one fails. */
public final class Declarative extends GroovyObjectSupport {
    private final PipelineScript script;

    Declarative(PipelineScript script) {
        this.script = script;
    }

    void run(Closure<?> body) {
        in(this, body);
    }

    private static Object in(Object delegate, Closure<?> body) {
        body.setDelegate(delegate);
        body.setResolveStrategy(Closure.DELEGATE_FIRST);
        return body.call();
    }

    /** The agent. */
    public void agent(Closure<?> body) {
        in(new Section(), body);
    }

    /** The options. */
    public void options(Closure<?> body) {
        in(new Section(), body);
    }

    /** The parameters. */
    public void parameters(Closure<?> body) {
        in(new Section(), body);
    }

    /** Variables for all stages. */
    public void environment(Closure<?> body) {
        in(new Environment(script.build().environment()), body);
    }

    /** The stages. */
    public void stages(Closure<?> body) {
        script.build().onNode("agent", () -> in(this, body));
    }

    /** A stage with its steps and post actions. */
    public void stage(String name, Closure<?> body) {
        Stage stage = new Stage(script.build().environment());
        in(stage, body);
        if (!stage.enabled) {
            return;
        }
        script.build().addToLog("[" + name + "]");
        BuildFailure failure = null;
        try {
            stage.steps.call();
        } catch (BuildFailure e) {
            failure = e;
        }
        if (stage.post != null) {
            in(new Post(failure != null), stage.post);
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** A section whose settings are accepted and ignored. */
    public static final class Section extends GroovyObjectSupport {
        /** Agents by label. */
        public void label(String label) {}

        /** Disables concurrent builds. */
        public void disableConcurrentBuilds() {}

        /** The timeout of the build. */
        public void timeout(Map<String, Object> time) {}

        /** A parameter. */
        public void choice(Map<String, Object> choice) {}
    }

    /** Stores assignments as variables. */
    public static final class Environment extends GroovyObjectSupport {
        private final Map<String, Object> variables;

        Environment(Map<String, Object> variables) {
            this.variables = variables;
        }

        @Override
        public void setProperty(String name, Object value) {
            variables.put(name, PipelineScript.plain(value));
        }

        @Override
        public Object getProperty(String name) {
            throw new MissingPropertyException(name, Environment.class);
        }
    }

    /** The sections of a stage. */
    public static final class Stage extends GroovyObjectSupport {
        private Closure<?> steps;
        private Closure<?> post;
        private boolean enabled = true;
        private final Map<String, Object> variables;

        Stage(Map<String, Object> variables) {
            this.variables = variables;
        }

        /** The steps. */
        public void steps(Closure<?> body) {
            steps = (Closure<?>) body.clone();
            steps.setDelegate(new Steps());
            steps.setResolveStrategy(Closure.DELEGATE_FIRST);
        }

        /** The post actions. */
        public void post(Closure<?> body) {
            post = body;
        }

        /** The condition. */
        public void when(Closure<?> body) {
            in(new When(this), body);
        }
    }

    /** Steps of declarative pipelines. */
    public static final class Steps extends GroovyObjectSupport {
        /** A block of scripted steps. */
        public void script(Closure<?> body) {
            body.call();
        }
    }

    /** A condition. */
    public static final class When extends GroovyObjectSupport {
        private final Stage stage;

        When(Stage stage) {
            this.stage = stage;
        }

        /** Runs the stage only for a pull request. */
        public void changeRequest() {
            stage.enabled = stage.variables.containsKey("CHANGE_ID");
        }

        /** Runs the stage only for this branch. */
        public void branch(String name) {
            stage.enabled = name.equals(stage.variables.get("BRANCH_NAME"));
        }

        /** Runs the stage only if the expression is true. */
        public void expression(Closure<?> body) {
            stage.enabled = Boolean.TRUE.equals(body.call());
        }
    }

    /** The post actions. */
    public static final class Post extends GroovyObjectSupport {
        private final boolean failed;

        Post(boolean failed) {
            this.failed = failed;
        }

        /** Always runs. */
        public void always(Closure<?> body) {
            body.call();
        }

        /** Runs after a failure. */
        public void failure(Closure<?> body) {
            if (failed) {
                body.call();
            }
        }
    }
}
