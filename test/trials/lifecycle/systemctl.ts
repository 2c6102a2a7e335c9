// A `systemctl` shim for the manual's commands. It forwards its arguments to the trial.
const response = await globalThis.fetch(process.env["LIFECYCLE_SYSTEMCTL"] ?? "", {
  method: "POST",
  body: JSON.stringify(process.argv.slice(2)),
});
if (!response.ok) {
  process.stderr.write(`systemctl: ${await response.text()}\n`);
  process.exitCode = 1;
}
