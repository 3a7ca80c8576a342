// Lesson data shared by scenarios, the scenario runner and the GUI. A lesson consists of pages. Each page has a
// question, a task for the student, and an explanation that appears after the simulation has revealed the answer.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/bilingual_text.h"
#include "engine/base/branch_header.h"

namespace qs {

/// One option of a multiple-choice question.
struct LessonChoice {
    BilingualText label;
    BilingualText feedback = {};  ///< Explains why the choice is wrong. Empty for the correct choice.
    bool isCorrect() const { return feedback.text.empty(); }
    bool operator==(const LessonChoice&) const = default;
};

struct LessonPage {
    BilingualText question;
    std::vector<LessonChoice> choices;  ///< The answer options. Exactly one is correct.
    BilingualText task;                 ///< The action that the student must perform, or empty if the page has no task.
    BilingualText explanation;
    bool showsQuorums = false;                ///< The explanation includes a diagram of the run's latest quorums.
    std::optional<RivalProtocol> rival = {};  ///< The protocol beside this page, if the page names one.
};

/// A standard term that a lesson teaches.
struct LessonTerm {
    BilingualText name;
    BilingualText definition;
    bool operator==(const LessonTerm&) const = default;
};

/// What the student reads after the last page. Every part may be empty.
struct LessonRecap {
    BilingualText summary;
    std::vector<LessonTerm> terms;  ///< The first term is the topic of the lesson.
    BilingualText source;           ///< The paper or documentation to read next.
    bool operator==(const LessonRecap&) const = default;
};

struct LessonPosition {
    enum class Stage : std::uint8_t {
        Playing,      ///< The simulation runs until the lesson next needs input.
        Question,     ///< Waiting for the student to answer.
        Task,         ///< Waiting for the student to complete the task.
        Explanation,  ///< Waiting for the student to read the explanation.
        Finished,     ///< All pages are complete, and the simulation runs freely.
        Failed,       ///< The run diverged from what the lesson expects, so the lesson cannot continue.
    };
    std::size_t pageNumber = 0;  ///< The 1-based page number, or 0 outside a lesson and before the first question.
    Stage stage = Stage::Playing;
    /// In Stage::Task, the commands that complete the task. These commands refer to nodes by number.
    std::vector<std::string> taskCommands = {};
    bool operator==(const LessonPosition&) const = default;
};

}  // namespace qs
