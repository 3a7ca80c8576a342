"""Builds and runs Java programs that use the distribution's Curator package."""

import os
import shutil
import subprocess
import sys


JARS = ":".join("/usr/share/java/%s.jar" % name for name in (
    "curator-client", "curator-framework", "curator-recipes", "guava", "slf4j-simple", "zookeeper", "zookeeper-jute",
    "junit4", "hamcrest-core"))

if shutil.which("javac") is None or not all(os.path.exists(jar) for jar in JARS.split(":")):
    sys.exit("javac, Curator or JUnit is missing: apt-get install default-jdk-headless libcurator-recipes-java junit4")


def javac(folder, *sources):
    """Returns the command that compiles the sources into `folder`."""
    return ["javac", "-cp", JARS, "-d", folder, *sources]


def java(folder, *arguments):
    """Returns the command that runs a class, with `folder` on the class path."""
    return ["java", "-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
            "-cp", JARS + ":" + folder, *arguments]
