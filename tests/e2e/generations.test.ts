import { describeGenerations } from "./support/generations.ts";

describeGenerations();
