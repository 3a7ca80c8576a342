"""Checks the includes of every module against the qs_module() declarations in engine/CMakeLists.txt and
app/CMakeLists.txt.

- A module includes only the modules that it declares, and uses every module that it declares.
- A module depends only on earlier modules, and the modules in a top-level directory are declared together. This rules
  out cycles between modules and between directories.
- The engine does not include Qt. Only app/gui depends on Qt Widgets.
- An engine source opens only the namespace that is named after its directory, or after the parent of that directory.
- In the simulator, only process.* and storage.* include protocol-specific headers.

usage: layers.py ROOT"""

import fnmatch
import itertools
import os
import re
import sys

import sources

DECLARATION = re.compile(r"^qs_module\(([\w/]+)(?:\s+USES([^)]*?))?(?:\s+LINKS([^)]*))?\)", re.MULTILINE)
INCLUDE = re.compile(r'^[ \t]*#[ \t]*include[ \t]*(?:"([^"]+)"|<([^>]+)>)', re.MULTILINE)
MOC_OUTPUT = re.compile(r"\w+\.moc|moc_\w+\.cpp")
QT_HEADER = re.compile(r"Q[A-Za-z0-9]*(/.*)?$|q[a-z0-9_]+\.h$")
WIDGET_LIBRARIES = {"Qt6::Widgets", "Qt6::Charts"}
PROTOCOL = re.compile(r"engine/(protocols/(?!common)|server/replica/)")
PROTOCOL_INDEPENDENT = re.compile(r"engine/simulation/simulator/(?!(process|storage)\.)")
# Matches a namespace in qs, unless it only declares classes.
NAMESPACE = re.compile(r"^namespace qs::(\w+)[\w:]* \{(?!(?:\s*(?:class|struct) \w+;)+\s*\})", re.MULTILINE)


def declarations(root):
    """Returns {module: (patterns of the modules that it uses, third-party libraries)}, in order of declaration."""
    modules = {}
    for side in ("engine", "app"):
        for name, uses, links in DECLARATION.findall(sources.read(root, side + "/CMakeLists.txt")):
            patterns = [used if used.startswith("engine/") else side + "/" + used for used in uses.split()]
            modules[side + "/" + name] = (patterns, links.split())
    return modules


def check_order(modules):
    findings, earlier, with_widgets = [], [], set()
    for module, (patterns, links) in modules.items():
        findings += ["%s uses %s, which is not declared before it" % (module, pattern)
                     for pattern in patterns if not fnmatch.filter(earlier, pattern)]
        if WIDGET_LIBRARIES & set(links) or any(fnmatch.filter(with_widgets, pattern) for pattern in patterns):
            with_widgets.add(module)
            if not module.startswith("app/gui/"):
                findings.append("%s must not depend on Qt Widgets" % module)
        earlier.append(module)
    directories = [name for name, _ in itertools.groupby("/".join(module.split("/")[:2]) for module in modules)]
    return findings + ["the modules of %s are not declared together" % name
                       for name in sorted(set(directories)) if directories.count(name) > 1]


def check_namespaces(path, text):
    """engine/base is exempt. It has the namespace qs, and defines some argument types for the command language."""
    module = os.path.dirname(path)
    if not module.startswith("engine/") or module == "engine/base":
        return []
    return ["%s: the namespace qs::%s is not named after the directory" % (path, name)
            for name in NAMESPACE.findall(text) if name not in module.split("/")[1:]]


def check(root):
    modules = declarations(root)
    findings = check_order(modules)
    included = {module: set() for module in modules}
    for path in sources.cpp_files(root):
        module = os.path.dirname(path)
        if module not in modules:
            findings.append("%s: no qs_module() declares its directory" % path)
            continue
        earlier = list(modules)[:list(modules).index(module)]
        allowed = {module}.union(*(fnmatch.filter(earlier, pattern) for pattern in modules[module][0]))
        text = sources.blank(sources.read(root, path), literals=False)
        findings += check_namespaces(path, text)
        for match in INCLUDE.finditer(text):
            quoted, angled = match.groups()
            location = "%s:%d" % (path, text.count("\n", 0, match.start()) + 1)
            if angled:
                if module.startswith("engine/") and QT_HEADER.match(angled):
                    findings.append("%s: the engine must not include Qt: <%s>" % (location, angled))
            elif not quoted.startswith(("engine/", "app/")):
                if not MOC_OUTPUT.fullmatch(quoted):
                    findings.append('%s: write "%s" relative to the root of the repository' % (location, quoted))
            elif os.path.dirname(quoted) not in allowed:
                findings.append("%s: %s does not declare that it uses %s" % (location, module, os.path.dirname(quoted)))
            elif PROTOCOL_INDEPENDENT.match(path) and PROTOCOL.match(quoted):
                findings.append("%s: this part of the simulator must not depend on a protocol" % location)
            else:
                included[module].add(os.path.dirname(quoted))
    return findings + ["%s declares %s but does not include it" % (module, pattern)
                       for module, (patterns, _) in modules.items()
                       for pattern in patterns if not fnmatch.filter(included[module], pattern)]


if __name__ == "__main__":
    sys.exit(sources.report(check(sys.argv[1])))
