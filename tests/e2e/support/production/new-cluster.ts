/** A program: starts an empty cluster for a state of the tests that was removed, as the runner did. */
import { prepare } from "../../../../tools/launcher/pulumi/environment.ts";
import { screenReporter } from "../../../../tools/launcher/terminal/report.ts";
import { writeSession } from "../../../runner/on-stack.ts";

const [name = "", logs = ""] = process.argv.slice(2);
writeSession(await prepare({ name, stack: "local-production" }, screenReporter(logs), { tests: true }));
process.exit();
