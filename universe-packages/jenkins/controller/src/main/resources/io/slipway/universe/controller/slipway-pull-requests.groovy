// Slipway replaces this file at each start. Keeps the builds of pull requests from what other builds have.
import com.cloudbees.plugins.credentials.CredentialsProvider
import hudson.ExtensionList
import hudson.model.Action
import hudson.model.Cause
import hudson.model.CauseAction
import hudson.model.Descriptor
import hudson.model.DescriptorVisibilityFilter
import hudson.model.Item
import hudson.model.Job
import hudson.model.Messages
import hudson.model.Node
import hudson.model.Queue
import hudson.model.queue.CauseOfBlockage
import hudson.model.queue.QueueTaskDispatcher
import jenkins.model.Jenkins

ExtensionList.lookup(QueueTaskDispatcher).add(new AgentsApart())
ExtensionList.lookup(DescriptorVisibilityFilter).add(new NoStoredCredentials())
ExtensionList.lookup(Queue.QueueDecisionHandler).add(new NoOtherJobs())
System.setProperty('slipway.ready.pull-requests', 'true')

class PullRequests {
    /** By the name that a multibranch job gives it, as in the pool of agents. A Jenkinsfile cannot change that. */
    static boolean isOne(candidate) {
        return candidate instanceof Job && candidate.parent instanceof Item && candidate.name.startsWith('PR-')
    }
}

/** Pull requests run only on the pool's agents for them, whatever label they ask for, and nothing else runs there. */
class AgentsApart extends QueueTaskDispatcher {
    CauseOfBlockage canTake(Node node, Queue.BuildableItem item) {
        // Jenkins runs the script itself, in the sandbox, and the scans of repositories.
        if (item.task instanceof Queue.FlyweightTask ||
                PullRequests.isOne(item.task.ownerTask) == (node.nodeName ==~ /slipway-.*--pr-\w+/)) {
            return null
        }
        // The pool reads the label from this reason.
        return item.assignedLabel == null ? CauseOfBlockage.fromMessage(Messages._Queue_WaitingForNextAvailableExecutor())
                : new CauseOfBlockage.BecauseLabelIsBusy(item.assignedLabel)
    }
}

/** They start no other job, which would run with its own credentials and their parameters. */
class NoOtherJobs extends Queue.QueueDecisionHandler {
    boolean shouldSchedule(Queue.Task task, List<Action> actions) {
        def cause = actions.findAll { it instanceof CauseAction }*.causes.flatten().find {
            it instanceof Cause.UpstreamCause && PullRequests.isOne(Jenkins.get().getItemByFullName(it.upstreamProject))
        }
        if (cause?.upstreamRun?.respondsTo('asFlowExecutionOwner')) {
            cause.upstreamRun.asFlowExecutionOwner().listener.logger
                    .println('A build of a pull request may not start ' + task.fullDisplayName + '.')
        }
        return cause == null
    }
}

/** They get none of the credentials that people have stored in Jenkins. */
class NoStoredCredentials extends DescriptorVisibilityFilter {
    boolean filter(Object context, Descriptor descriptor) {
        return !(descriptor instanceof CredentialsProvider && PullRequests.isOne(context)) ||
                descriptor.getClass().name == 'RepositoryCredentials'
    }
}
