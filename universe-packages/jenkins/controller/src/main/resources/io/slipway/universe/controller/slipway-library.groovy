// Slipway replaces this file at each start. Offers the shared library 'slipway', unless Jenkins has one of that name.
import hudson.ExtensionList
import hudson.FilePath
import hudson.model.Job
import hudson.model.Run
import hudson.model.TaskListener
import jenkins.util.Timer
import org.jenkinsci.plugins.scriptsecurity.scripts.ScriptApproval
import org.jenkinsci.plugins.workflow.flow.FlowExecution
import org.jenkinsci.plugins.workflow.flow.FlowExecutionListener
import org.jenkinsci.plugins.workflow.libs.LibraryConfiguration
import org.jenkinsci.plugins.workflow.libs.LibraryResolver
import org.jenkinsci.plugins.workflow.libs.LibraryRetriever

ExtensionList.lookup(LibraryResolver).add(new BundledLibrary())
ExtensionList.lookup(FlowExecutionListener).add(new EarlierQuestions())
// The library explains wrong options with it.
ScriptApproval.get().approveSignature('new java.lang.IllegalArgumentException java.lang.String')

/** It runs in the sandbox, because any Jenkinsfile can call it with any objects. */
class BundledLibrary extends LibraryResolver {
    boolean isTrusted() { false }

    Collection<LibraryConfiguration> forJob(Job<?, ?> job, Map<String, String> versions) {
        def library = new LibraryConfiguration('slipway', new BundledFiles())
        library.defaultVersion = 'cluster'
        library.allowVersionOverride = false
        library.includeInChangesets = false
        def elsewhere = ExtensionList.lookup(LibraryResolver).any {
            !it.is(this) && it.forJob(job, versions).any { other -> other.name == 'slipway' }
        }
        return elsewhere ? [] : [library]
    }
}

/**
 * After a restart, the step input of a build that has asked before waits for its own thread, and fails after a minute.
 * It does not if another thread has loaded the build's questions.
 */
class EarlierQuestions extends FlowExecutionListener {
    void onResumed(FlowExecution execution) {
        Timer.get().submit({
            execution.owner.executable.actions.find { it.getClass().simpleName == 'InputAction' }?.executions
        } as Runnable)
    }
}

class BundledFiles extends LibraryRetriever {
    void retrieve(String name, String version, boolean changelog, FilePath target, Run<?, ?> run, TaskListener log) {
        retrieve(name, version, target, run, log)
    }

    void retrieve(String name, String version, FilePath target, Run<?, ?> run, TaskListener log) {
        new FilePath(new File(System.getProperty('slipway.launch'), 'library')).copyRecursiveTo(target)
    }
}
