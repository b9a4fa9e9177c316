/** Pulumi's entry point in an installed package: paths in the settings start at the folder where its command is called. */
import "../../components/workarounds/startup.ts";
import path from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { program } from "../../components/program.ts";

process.chdir(path.dirname(pulumi.getRootDirectory()));

export default program;
