# Links the browser version. installer/web/make_site.py turns the result into a site.
qt_add_executable(quorumscope gui/web/main.cpp)
target_link_libraries(quorumscope PRIVATE app_gui_web)
qs_use_precompiled(quorumscope qt_widgets)

# A browser starts a new worker only while the GUI thread is idle, so every thread that the GUI thread may join needs a
# worker in advance: two simulators, the Compare tab, a background task and the thread pool.
set_target_properties(quorumscope PROPERTIES QT_WASM_PTHREAD_POOL_SIZE 5 QT_WASM_MAXIMUM_MEMORY 2GB)
target_link_options(quorumscope PRIVATE -sENVIRONMENT=web,worker -Wno-pthreads-mem-growth)

set(qt_translations ${QT_HOST_PATH}/share/qt6/translations)
qt_add_resources(quorumscope qt_translations PREFIX /translations BASE ${qt_translations}
                 FILES ${qt_translations}/qtbase_zh_CN.qm)
