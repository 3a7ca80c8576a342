# The desktop application. app/README.md describes the modules.
find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Svg Charts LinguistTools)
if(QS_LOCAL_CLUSTERS)
  find_package(Qt6 REQUIRED COMPONENTS Network)
  find_package(PkgConfig REQUIRED)
  pkg_check_modules(libsasl2 REQUIRED IMPORTED_TARGET GLOBAL libsasl2)
endif()
qt_standard_project_setup()
add_compile_definitions(QT_NO_CAST_FROM_ASCII QT_NO_FOREACH)
# The application spends most of its time in Qt and in the engine. -O1 compiles much faster than -O2. With a
# sanitizer, even -O1 costs more than it saves, except in the model.
add_compile_options($<$<CONFIG:Release>:-O1>)
if(QS_SANITIZE)
  add_compile_options(-O0)
endif()

set(headers "\"engine/trace/command/command.h\"" "\"engine/trace/record/record.h\""
            <QCoreApplication> <QDir> <QElapsedTimer> <QPointer> <QTimer>)
qs_precompile(qt_core LINKS Qt6::Core HEADERS ${headers})
set(widget_headers "\"app/model/run/view_context.h\""
    <QAction> <QApplication> <QBoxLayout> <QCheckBox> <QComboBox> <QDialog> <QDialogButtonBox> <QFormLayout>
    <QFuture> <QHeaderView> <QJsonObject> <QKeyEvent> <QLabel> <QLineEdit> <QMenu> <QPainter> <QPainterPath>
    <QPlainTextEdit> <QPushButton> <QSettings> <QTableView> <QToolButton> <QTreeView>)
qs_precompile(qt_widgets LINKS Qt6::Widgets HEADERS ${headers} ${widget_headers})

# These modules are compiled apart from their siblings, so that an edit rebuilds quickly and no unit needs over 2 GiB.
string(JOIN "|" separate_units backend/local views/topology "views/history/(charts|txn_log)" "views/znodes/.+"
       "workspaces/(clusters|compare|debug|incidents|learn|recipes|remote)")

set(linux_only common/net common/process backend/gateway backend/local client cluster/directory cluster/backup
               cluster/daemon cluster/lifecycle testing/test_run testing/fault_test cli workspaces/fault_test
               workspaces/incidents workspaces/debug workspaces/remote workspaces/clusters workspaces/data_directory)
if(NOT EMSCRIPTEN)
  set(unused_modules web)
endif()

set(precompiled qt_core)
qs_module(common USES engine/base engine/base/io engine/trace/* LINKS Qt6::Core)
set_source_files_properties(common/web_site.cpp PROPERTIES COMPILE_DEFINITIONS QS_WEB_URL="${QS_WEB_URL}")
qs_module(common/net USES engine/base engine/base/platform engine/trace/* engine/client/session common
          LINKS Qt6::Network)
qs_module(common/process USES engine/base engine/base/platform common/net)
qs_module(common/theme LINKS Qt6::Gui fmt::fmt)

set(precompiled qt_widgets)
qs_module(ui/style USES common common/theme LINKS Qt6::Widgets)
qs_module(ui/widgets USES engine/base common ui/style)
qs_module(ui/frame USES ui/style ui/widgets)

set(precompiled qt_core)

qs_module(backend/api USES engine/base engine/trace/* engine/server/control engine/simulation/simulator
          engine/simulation/scenario common)
qs_module(backend/gateway USES engine/base engine/zookeeper/tree engine/zookeeper/codec engine/trace/command common/net
          backend/api)
qs_module(backend/simulator USES engine/base engine/base/io engine/trace/* engine/simulation/simulator
          engine/simulation/scenario common common/net backend/api backend/gateway)
qs_module(backend/local USES engine/base engine/base/io engine/base/platform engine/zookeeper/config engine/trace/*
          engine/invariants engine/analysis engine/analysis/incidents engine/client/session engine/client/recipes
          engine/server/control engine/simulation/executor common common/net backend/api)
qs_module(backend/recording_files USES engine/base engine/base/io engine/trace/* engine/invariants common backend/api)

qs_module(model/store USES engine/base engine/zookeeper/tree engine/zookeeper/config engine/trace/* common)
qs_module(model/state USES engine/base engine/zookeeper/tree engine/trace/command engine/trace/record engine/analysis
          engine/protocols/paxos model/store)
qs_module(model/index USES engine/base engine/zookeeper/codec engine/trace/* engine/analysis common model/store
          model/state)
qs_module(model/clients USES engine/base engine/zookeeper/tree engine/trace/* engine/analysis engine/client/recipes
          model/store model/state model/index)
qs_module(model/recipes USES engine/zookeeper/tree engine/zookeeper/codec engine/trace/record engine/analysis
          engine/client/recipes common model/store model/state model/clients)
qs_module(model/znodes USES engine/base engine/base/io engine/zookeeper/tree engine/trace/command engine/client/session
          common model/store model/clients)
qs_module(model/text USES engine/base engine/trace/* engine/analysis common model/store model/state model/index
          model/clients)
qs_module(model/diagnostics USES engine/base engine/trace/record engine/analysis/* model/store)
qs_module(model/run USES engine/base engine/trace/* common common/theme model/store model/state model/index
          model/clients model/text)
if(QS_SANITIZE)
  target_compile_options(app_model PRIVATE -O1)
  set_target_properties(app_model PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)  # They were compiled with -O0.
endif()

qs_module(client USES engine/base engine/base/io engine/base/platform engine/zookeeper/tree engine/trace/command
          engine/client/session common common/net model/znodes LINKS PkgConfig::libsasl2)

qs_module(cluster/directory USES engine/base engine/base/io engine/zookeeper/tree engine/zookeeper/codec
          engine/zookeeper/config engine/trace/recording engine/invariants engine/server/storage engine/server/control
          common common/net backend/local backend/recording_files)
qs_module(cluster/backup USES engine/base engine/trace/record engine/server/storage engine/server/files common)
qs_module(cluster/daemon USES engine/base engine/base/platform common common/net common/process backend/api
          backend/local cluster/directory)
qs_module(cluster/lifecycle USES engine/base common common/process model/store cluster/directory cluster/daemon)
qs_module(cluster/backend_factory USES engine/base backend/simulator backend/local backend/recording_files
          cluster/daemon)

qs_module(testing/test_run USES engine/base engine/base/io engine/zookeeper/tree engine/zookeeper/codec engine/trace/*
          engine/invariants engine/analysis engine/simulation/scenario common common/net common/process backend/api
          backend/simulator backend/local backend/recording_files model/state cluster/directory cluster/daemon
          cluster/backend_factory)
qs_module(testing/fault_test USES engine/base engine/base/io engine/zookeeper/tree engine/trace/*
          engine/simulation/scenario common common/net common/process backend/recording_files model/store
          cluster/directory testing/test_run)

set(precompiled qt_widgets)
qs_module(views/common USES engine/base engine/trace/* ui/style ui/widgets model/*)
qs_module(views/topology USES engine/base engine/trace/command engine/analysis ui/* model/* views/common)
qs_module(views/znodes/editor USES engine/zookeeper/tree engine/zookeeper/codec common ui/style ui/widgets model/*)
qs_module(views/znodes/actions USES engine/base/io engine/zookeeper/tree engine/trace/command engine/analysis
          engine/client/session common ui/widgets model/* views/znodes/editor)
qs_module(views/znodes/browser USES engine/base engine/zookeeper/tree engine/analysis common ui/* model/*
          views/znodes/editor views/znodes/actions)
qs_module(views/clients USES engine/base engine/analysis engine/analysis/history common ui/widgets model/* views/common)
qs_module(views/messages USES engine/trace/command ui/* model/*)
qs_module(views/faults USES engine/base ui/* model/* views/common views/topology views/messages)
qs_module(views/playback USES engine/base engine/trace/* engine/analysis common ui/* model/* views/common)
qs_module(views/history/charts USES engine/base engine/analysis/history common common/theme ui/* model/*
          LINKS Qt6::Charts)
qs_module(views/history/events USES engine/base engine/trace/command ui/* model/*)
qs_module(views/history/sequence USES engine/trace/record engine/analysis common ui/* model/* views/common)
qs_module(views/history/timeline USES engine/base engine/trace/command engine/trace/record engine/analysis ui/* model/*
          views/common views/history/charts)
qs_module(views/history/txn_log USES engine/base engine/trace/record common ui/* model/* views/common)
qs_module(views/rules USES engine/base engine/trace/record common ui/* model/*)
qs_module(views/run/pane USES common ui/* model/* views/topology views/playback views/history/sequence
          views/history/txn_log)
qs_module(views/run/branches USES common ui/* model/*)
qs_module(views/run/export USES engine/base common ui/* model/* views/playback views/history/sequence
          views/history/timeline views/run/pane LINKS Qt6::Svg)

set(precompiled qt_core)
qs_module(cli USES engine/base engine/base/* engine/zookeeper/tree engine/trace/* engine/analysis/*
          engine/client/session engine/server/control engine/simulation/simulator engine/simulation/cli common
          common/net common/process backend/simulator backend/recording_files model/store model/znodes model/diagnostics
          client cluster/* testing/test_run testing/fault_test)

set(precompiled qt_widgets)
qs_module(workspaces/start USES engine/base engine/base/io engine/base/platform engine/simulation/simulator
          engine/simulation/scenario common ui/* common/net backend/simulator model/* cluster/directory views/topology)
qs_module(workspaces/learn USES engine/base engine/trace/* engine/simulation/scenario common ui/* backend/simulator
          model/* views/common views/topology views/playback views/history/txn_log)
qs_module(workspaces/explore USES common ui/* model/*
          views/topology views/faults views/playback views/run/pane)
qs_module(workspaces/compare USES engine/base engine/simulation/scenario engine/simulation/compare common
          ui/* model/* views/topology views/faults views/history/charts views/run/export LINKS Qt6::Charts)
qs_module(workspaces/recipes USES engine/base/platform engine/trace/command common ui/* model/*)
qs_module(workspaces/fault_test USES engine/base engine/base/io common ui/* backend/simulator model/store
          cluster/daemon testing/test_run testing/fault_test views/history/charts)
qs_module(workspaces/incidents USES engine/analysis/* common ui/* backend/recording_files model/* views/history/charts)
qs_module(workspaces/debug USES engine/base engine/zookeeper/codec engine/trace/* common ui/* model/* views/common
          views/topology views/clients views/faults workspaces/fault_test workspaces/incidents)
qs_module(workspaces/remote USES engine/zookeeper/tree engine/trace/command engine/client/session common ui/* common/net
          model/* client views/topology views/znodes/editor views/znodes/actions views/znodes/browser
          views/clients views/history/charts)
qs_module(workspaces/clusters USES engine/server/control engine/simulation/simulator common common/net common/process
          ui/* model/store client cluster/directory cluster/daemon views/common workspaces/remote)
qs_module(workspaces/data_directory USES engine/zookeeper/tree common ui/* model/store model/znodes cluster/backup
          views/znodes/editor views/znodes/browser)

qs_module(shell USES engine/base engine/base/platform engine/trace/command engine/trace/recording engine/server/control
          engine/simulation/simulator engine/simulation/scenario common common/net common/process ui/* backend/* model/*
          cluster/directory cluster/daemon cluster/backend_factory views/* cli workspaces/* LINKS PkgConfig::libdeflate)

qs_module(web USES common ui/* backend/simulator model/store shell)

if(EMSCRIPTEN)
  include(web/program.cmake)
else()
  qt_add_executable(quorumscope-gui shell/main_$<IF:$<BOOL:${QS_LOCAL_CLUSTERS}>,linux,portable>.cpp)
  target_link_libraries(quorumscope-gui PRIVATE app_shell qs_allocator)
  qs_use_precompiled(quorumscope-gui qt_widgets)
endif()
if(QS_LOCAL_CLUSTERS)
  qt_add_executable(quorumscope cli/main.cpp)
  target_link_libraries(quorumscope PRIVATE app_cli qs_allocator)
  qs_use_precompiled(quorumscope qt_core)
endif()

qt_add_resources(app_shell resources PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources
                 FILES ${CMAKE_SOURCE_DIR}/resources/quorumscope.svg)

file(GLOB_RECURSE scenarios CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/scenarios/*.scenario
     ${CMAKE_SOURCE_DIR}/resources/scenarios/*.txt)
qt_add_resources(app_common scenarios PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${scenarios})

target_link_libraries(app_ui PRIVATE Qt6::Svg)
file(GLOB icons CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/icons/*.svg)
qt_add_resources(app_ui icons PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${icons})
file(GLOB fonts CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/fonts/*.otf)
qt_add_resources(app_ui fonts PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${fonts})

file(GLOB guide CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/docs/guide/*/*.md)
qt_add_resources(app_shell guide PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources/docs FILES ${guide})

file(GLOB code CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/code/*)
qt_add_resources(app_workspaces code PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${code})

qt_add_resources(app_workspaces examples PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources
                 FILES ${CMAKE_SOURCE_DIR}/resources/examples/lock_holder.py)

file(GLOB comparisons CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/comparisons/*)
qt_add_resources(app_workspaces comparisons PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${comparisons})

# Translations: tests/tidy/translations.py --update updates the .ts files from the sources.
file(GLOB translations CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/translations/*.ts)
qt_add_lrelease(app_common TS_FILES ${translations} QM_FILES_OUTPUT_VARIABLE compiled)
qt_add_resources(app_common translations PREFIX /translations BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${compiled})
