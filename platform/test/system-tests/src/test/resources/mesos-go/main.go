// A framework, its executor and a terminal client, made of the library mesos-go with its default, protobuf.
//
//	main HOST:PORT     runs two tasks in its executor, then types into a task with a terminal and a session in it
//	main               is the executor
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"os"
	"strings"

	mesos "github.com/mesos/mesos-go/api/v1/lib"
	"github.com/mesos/mesos-go/api/v1/lib/agent"
	agentcalls "github.com/mesos/mesos-go/api/v1/lib/agent/calls"
	"github.com/mesos/mesos-go/api/v1/lib/executor"
	execcalls "github.com/mesos/mesos-go/api/v1/lib/executor/calls"
	"github.com/mesos/mesos-go/api/v1/lib/executor/config"
	"github.com/mesos/mesos-go/api/v1/lib/httpcli"
	"github.com/mesos/mesos-go/api/v1/lib/httpcli/httpagent"
	"github.com/mesos/mesos-go/api/v1/lib/httpcli/httpexec"
	"github.com/mesos/mesos-go/api/v1/lib/httpcli/httpsched"
	"github.com/mesos/mesos-go/api/v1/lib/resources"
	"github.com/mesos/mesos-go/api/v1/lib/scheduler"
	"github.com/mesos/mesos-go/api/v1/lib/scheduler/calls"
	"github.com/pborman/uuid"
)

var ctx = context.Background()

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

func main() {
	if len(os.Args) == 1 {
		execute()
	} else {
		schedule("http://" + os.Args[1])
	}
}

// Finishes each task, with its data as the message.
func execute() {
	env := must(config.FromEnv())
	client := httpcli.New(httpcli.Endpoint("http://" + env.AgentEndpoint + "/api/v1/executor"))
	ids := []executor.CallOpt{execcalls.Framework(env.FrameworkID), execcalls.Executor(env.ExecutorID)}
	sender := execcalls.SenderWith(httpexec.NewSender(client.Send, httpcli.Close(true)), ids...)
	events := must(sender.Send(ctx, execcalls.NonStreaming(execcalls.Subscribe(nil, nil))))
	for event := (executor.Event{}); event.Type != executor.Event_SHUTDOWN; {
		event = executor.Event{}
		check(events.Decode(&event))
		if event.Type != executor.Event_LAUNCH {
			continue
		}
		message := string(event.Launch.Task.Data)
		for _, state := range []mesos.TaskState{mesos.TASK_RUNNING, mesos.TASK_FINISHED} {
			check(execcalls.SendNoData(ctx, sender, execcalls.NonStreaming(execcalls.Update(mesos.TaskStatus{
				TaskID: event.Launch.Task.TaskID, State: state.Enum(), Message: &message,
				Source: mesos.SOURCE_EXECUTOR.Enum(), ExecutorID: &mesos.ExecutorID{Value: env.ExecutorID},
				UUID: uuid.NewRandom(),
			}))))
		}
	}
}

func schedule(master string) {
	caller := httpsched.NewCaller(httpcli.New(httpcli.Endpoint(master + "/api/v1/scheduler")))
	checkpoint := true
	events := must(caller.Call(ctx, calls.Subscribe(&mesos.FrameworkInfo{Name: "go", Checkpoint: &checkpoint})))
	id, launched := "", false
	send := func(call *scheduler.Call) { check(calls.CallNoData(ctx, caller, call.With(calls.Framework(id)))) }
	for ended := 0; ended < 3; {
		var event scheduler.Event
		check(events.Decode(&event))
		switch event.Type {
		case scheduler.Event_SUBSCRIBED:
			id = event.Subscribed.FrameworkID.Value
		case scheduler.Event_OFFERS:
			if offer := event.Offers.Offers[0]; !launched {
				launched = true
				send(calls.Accept(calls.OfferOperations{calls.OpLaunch(tasks(offer)...)}.WithOffers(offer.ID)))
			}
		case scheduler.Event_UPDATE:
			status := event.Update.Status
			if len(status.UUID) > 0 {
				send(calls.Acknowledge(status.AgentID.Value, status.TaskID.Value, status.UUID))
			}
			if state := status.GetState(); state == mesos.TASK_RUNNING && status.TaskID.Value == "shell" {
				useTerminal(master+"/slave/"+status.AgentID.Value, *status.ContainerStatus.ContainerID)
			} else if state != mesos.TASK_RUNNING && state != mesos.TASK_STARTING {
				fmt.Println(status.TaskID.Value, state, status.GetMessage())
				ended++
			}
		}
	}
	send(&scheduler.Call{Type: scheduler.Call_TEARDOWN})
}

func tasks(offer mesos.Offer) (all []mesos.TaskInfo) {
	// The library compares whole resources, so it finds none that have fields which it does not expect.
	small := resources.Find(mesos.Resources{resources.NewCPUs(0.1).Resource, resources.NewMemory(64).Resource}, offer.Resources...)
	self, shell := must(os.Executable()), "exec sh -i"
	for _, name := range []string{"one", "two", "shell"} {
		task := mesos.TaskInfo{Name: name, TaskID: mesos.TaskID{Value: name}, AgentID: offer.AgentID, Resources: small}
		if name == "shell" {
			task.Command, task.Container = &mesos.CommandInfo{Value: &shell}, terminal()
		} else {
			task.Data = []byte("data of " + name)
			task.Executor = &mesos.ExecutorInfo{
				ExecutorID: mesos.ExecutorID{Value: "default"}, Command: &mesos.CommandInfo{Value: &self}, Resources: small}
		}
		all = append(all, task)
	}
	return all
}

func terminal() *mesos.ContainerInfo {
	return &mesos.ContainerInfo{Type: mesos.ContainerInfo_MESOS.Enum(), TTYInfo: &mesos.TTYInfo{}}
}

// The calls of 'dcos task exec -it', and then of 'dcos task attach'.
func useTerminal(url string, task mesos.ContainerID) {
	sender := httpagent.NewSender(httpcli.New(httpcli.Endpoint(url + "/api/v1")).Send)
	session, program := mesos.ContainerID{Value: uuid.New(), Parent: &task}, "exec sh -i"
	launch := agentcalls.LaunchNestedContainerSession(session, &mesos.CommandInfo{Value: &program}, terminal())
	talk(sender, launch, session, 31, "echo session: $(stty size); exit 3\n")
	var ended agent.Response
	check(must(sender.Send(ctx, agentcalls.NonStreaming(agentcalls.WaitNestedContainer(session)))).Decode(&ended))
	fmt.Println("session exited with", ended.WaitNestedContainer.GetExitStatus()>>8)
	talk(sender, agentcalls.AttachContainerOutput(task), task, 42, "echo attached: $(stty size); exit 0\n")
}

func talk(sender agentcalls.Sender, start *agent.Call, container mesos.ContainerID, rows uint32, keys string) {
	output := must(sender.Send(ctx, agentcalls.NonStreaming(start)))
	input := make(chan *agent.Call, 4)
	defer close(input)
	input <- agentcalls.AttachContainerInput(container)
	input <- agentcalls.AttachContainerInputTTY(&mesos.TTYInfo{WindowSize: &mesos.TTYInfo_WindowSize{}})
	input <- agentcalls.AttachContainerInputTTY(&mesos.TTYInfo{WindowSize: &mesos.TTYInfo_WindowSize{Rows: rows, Columns: 100}})
	input <- agentcalls.AttachContainerInputData([]byte(keys))
	go agentcalls.SendNoData(ctx, sender, agentcalls.FromChan(input))
	var text strings.Builder
	for {
		var piece agent.ProcessIO
		if err := output.Decode(&piece); err == io.EOF {
			fmt.Println(text.String())
			return
		} else {
			check(err)
		}
		text.Write(piece.GetData().GetData())
	}
}
