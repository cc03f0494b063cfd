// A stand-in for the tester of 2026, with each anchor that course/go-test/cli/process.mjs patches in it.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const TESTER_2026: Record<string, string> = {
  'tester1/daemonclnt.go': `package tester
    import "os/exec"
    func Start(name string) (kill func() error) {
      cwd, _ := os.Getwd()
      child := exec.Command(cwd, name)
      child.Start()
      return child.Process.Kill
    }`,
  'tester1/daemonsrv.go': `package tester
    import ("flag"; "os"; "time")
    var Seen = make(chan string)
    func Serve(name string) {
      flag.Parse()
      rpcc = flag.Arg(0)
      time.Sleep(time.Second)
      Seen <- name + os.Args[1] + own()
      self, _ := os.FindProcess(os.Getpid())
      self.Kill()
    }`,
  'tester1/annotator.go': 'package tester\nvar rpcc string\nfunc own() string { return rpcc }',
  'tester1/sockrpc/rpcclnt.go': 'package sockrpc\nimport "net"\nvar _ = net.Dial',
  'tester1/sockrpc/rpcsrv.go': 'package sockrpc\nimport "net"\nvar _ net.Listener',
  'tester1/demux/transport.go': 'package demux\nimport "net"\nvar _ net.Conn',
};

export function writeFiles(folder: string, files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}
